// Waits until a change has reached all of the application's pods, or until the rollout fails.
#pragma once

#include "cli/common/lookup.h"
#include "cli/everyday/rollout_step.h"

namespace cli {

// Prints the progress and the migration's log, and returns the exit code.
int followRollout(const NamedApp& app, const RolloutGoal& goal);

// Follows the rollout after a spec edit. `written` is the API server's response to the edit. With
// `-o json` or `-o yaml`, the progress goes to standard error.
int followEdit(const Globals& globals, const NamedApp& app, const base::Json& written,
               int timeoutSeconds);

}  // namespace cli
