// `kubectl scalableapp release status|promote|abort|retry`: the test of a release (`web.canary`).
//
// The last three leave a request on the canary's Deployment and do not change the spec, so a GitOps
// tool does not revert them.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareCanaryVerbs(CLI::App& release, CommandLine& line);

}  // namespace cli
