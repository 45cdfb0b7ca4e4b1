// Prints the final report of a command that has followed a rollout.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "cli/common/lookup.h"
#include "plan/root_cause.h"

namespace cli {

// Warns about settings that are not in effect, and ends with one line that has the site's address.
// `isRelease` is false if the command only restarted pods.
void reportRollout(const NamedApp& app, const base::Json& before, const base::Json& now,
                   bool isRelease);

struct RolloutFailure {
    std::string prefix = {};
    std::string message = {};  // the cause with its fix
    plan::Told cause = {};
    bool isEarlier = false;  // the failure predates the command, with no attempt since
    bool wasShown = false;   // `message` was already printed as the last progress line
    bool migrationLogWasShown = false;
};

// Prints a crash's last log lines, the cause and what to do. Returns the exit code.
int reportRolloutFailure(const NamedApp& app, const RolloutFailure& failure);

}  // namespace cli
