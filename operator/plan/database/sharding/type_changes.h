// Restarts the application's Deployments after a shard move has changed the OIDs of enum and
// extension types. Clients cache these OIDs, and the pooler keeps their connections open during the
// move, so they would go on using the old ones.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Returns the patches that restart the web and worker Deployments. A change of the planned pod
// template would not do, because the operator holds it back while a migration is pending.
std::vector<Patch> rolloutsForTypeChanges(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
