// Waits until every process runs with a change, or until the rollout fails.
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
    // The image that the spec has or is about to get. If empty, the command only restarts
    // `deployments`, and a held release or an earlier failure of other pods is only a warning.
    std::string image = {};
    // Further Deployments to wait for. A restart does not change the application's generation.
    std::vector<std::string> deployments = {};
    int timeoutSeconds = kDefaultRolloutSeconds;
    // The resource before the command changed anything. It defaults to the NamedApp's copy.
    std::optional<base::Json> before = {};
    // The resource as the command wrote it. The command fails if another release takes its place.
    std::optional<base::Json> written = {};
    // Config changes to roll out once the operator has applied the release. It must outlive the
    // call.
    ConfigChanges* config = nullptr;
    // the UIDs of failed migration Jobs that are run again
    std::vector<std::string> deletedJobs = {};
    std::string changed = "the spec is changed";  // what is already done, for the error after a 403
    std::string adviceAfterFailure = {};
};

// Prints the progress and the migration's log, and returns the exit code.
int followRollout(const NamedApp& app, const RolloutGoal& goal);

// Follows the rollout after a spec edit. `written` is the API server's response to the edit. With
// `-o json` or `-o yaml`, the progress goes to standard error.
int followEdit(const Globals& globals, const NamedApp& app, const base::Json& written,
               int timeoutSeconds);

}  // namespace cli
