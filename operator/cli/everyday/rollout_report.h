// The last lines of a command that has followed a rollout.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "cli/common/lookup.h"
#include "plan/root_cause.h"

namespace cli {

// Warns of all that is not in force, and ends with one line that has the address.
// `isRelease`: the command has not only restarted pods.
void reportRollout(const NamedApp& app, const base::Json& before, const base::Json& now,
                   bool isRelease);

struct RolloutFailure {
    std::string prefix = {};
    std::string message = {};  // the cause with its fix
    plan::Told cause = {};
    bool isEarlier = false;  // it began before the command, and nothing was tried since
    bool wasShown = false;   // `message` is the last line of the progress
    bool migrationLogWasShown = false;
};

// Prints a crash's last log lines, the cause and what to do. Returns the exit code.
int reportRolloutFailure(const NamedApp& app, const RolloutFailure& failure);

}  // namespace cli
