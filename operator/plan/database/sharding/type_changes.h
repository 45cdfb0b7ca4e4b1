// A shard that moves gets new OIDs for its enum and extension types. Clients cache the OIDs, and
// the pooler hides the move from them, so the operator restarts the application's Deployments.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Returns the patches that restart the Deployments. Unlike intents, patches also reach Deployments
// that wait for a migration.
std::vector<Patch> rolloutsForTypeChanges(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
