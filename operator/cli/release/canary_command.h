// `kubectl scalableapp release status|promote|abort|retry`: shows or controls a canary release. The
// last three annotate the canary's Deployment, not the spec, so GitOps tools do not revert them.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareCanaryVerbs(CLI::App& release, CommandLine& line);

}  // namespace cli
