// Prints the final report of a command that has followed a rollout.
#pragma once

#include "cli/common/lookup.h"
#include "cli/everyday/rollout_step.h"

namespace cli {

// Warns about settings that are not in effect, and ends with one line that has the site's address.
// `isRelease` is false if the command only restarted pods.
void reportRollout(const NamedApp& app, const ParsedApp& before, const ParsedApp& now,
                   bool isRelease);

// Prints a crash's last log lines, the cause and what to do.
void reportRolloutFailure(const NamedApp& app, const RolloutFailure& failure,
                          bool migrationLogWasShown);

}  // namespace cli
