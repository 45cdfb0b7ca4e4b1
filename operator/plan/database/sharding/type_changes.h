// A shard that moves gets new OIDs for its enum and extension types. Clients cache those, and the
// pooler hides the move from them, so the application's Deployments are rolled.
//
//   plan::reportTypeChanges(app, report.tag.typeChanges, observed.now, state);
//   intents.patches = plan::rolloutsForTypeChanges(app, observed);
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// `count`: the mover's, which rises with each such move.
void reportTypeChanges(const api::ScalableApp& app, int64_t count, base::WallTime now,
                       TierState& out);

// Patches, so that they also reach Deployments which wait for a migration.
std::vector<Patch> rolloutsForTypeChanges(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
