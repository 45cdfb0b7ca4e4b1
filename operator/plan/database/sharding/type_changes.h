// A shard that moves gets new OIDs for its enum and extension types. Clients cache the OIDs, and
// the pooler hides the move from them, so the operator restarts the application's Deployments.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// Records the mover's `count` of moves that changed type OIDs in the status.
void reportTypeChanges(const api::ScalableApp& app, int64_t count, base::WallTime now,
                       TierState& out);

// Returns the patches that restart the Deployments. Unlike intents, patches also reach Deployments
// that wait for a migration.
std::vector<Patch> rolloutsForTypeChanges(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
