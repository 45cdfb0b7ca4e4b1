// `kubectl scalableapp release status|promote|abort|retry`: shows or controls a canary release.
// Commands are stored as annotations of the canary's Deployment, where GitOps does not revert them.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareCanaryVerbs(CLI::App& release, CommandLine& line);

}  // namespace cli
