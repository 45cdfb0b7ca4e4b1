// Follows a change until every process runs with it, or cannot.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/common/lookup.h"
#include "cli/everyday/config_changes.h"
#include "cli/everyday/rollout_state.h"

namespace cli {

inline constexpr int kDefaultRolloutSeconds = 3600;

struct RolloutGoal {
    // That the spec has or is about to get. Empty: the command only restarts `deployments`, so a
    // release that is held, or an earlier failure of other pods, is a warning.
    std::string image = {};
    // A restart changes no generation of the application, so these have to finish their rollout too.
    std::vector<std::string> deployments = {};
    int timeoutSeconds = kDefaultRolloutSeconds;
    // The resource before the command changed anything. Empty: as the NamedApp has it.
    std::optional<base::Json> before = {};
    // The resource as the command wrote it. The command fails if another release takes its place.
    std::optional<base::Json> written = {};
    // Brought into force once the operator has applied the release. It must outlive the call.
    ConfigChanges* config = nullptr;
    std::vector<std::string> deletedJobs = {};    // UIDs of the failed migrations that it repeats
    std::string changed = "the spec is changed";  // for a wait that a missing permission ends
    std::string adviceAfterFailure = {};
};

// Prints the progress and the migration's log, and returns the exit code.
int followRollout(const NamedApp& app, const RolloutGoal& goal);

// For a command that has edited the spec: `written` is the API server's answer. With `-o json` or
// `-o yaml`, the progress goes to standard error.
int followEdit(const Globals& globals, const NamedApp& app, const base::Json& written,
               int timeoutSeconds);

}  // namespace cli
