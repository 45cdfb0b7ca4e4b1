// The database tier: PostgreSQL that fails over by itself, and keeps its data when everything else
// goes.
//
//   static const std::vector<Tier> kTiers{databaseTier(), webTier(), ...};
//
// Patroni, in each member, decides who leads and how the others follow (patroni.h). The operator
// decides what there is, when a member may be replaced, and what people are told (state.h).
// Thread safety: pure functions.
#pragma once

#include "plan/database/cluster.h"
#include "plan/tier.h"

namespace plan {

Tier databaseTier();

// The tier's work for one cluster. Sharding calls it for the further ones.
TierIntents clusterIntents(const Cluster& db, const Observed& observed);

// The Services with Patroni's notes on a cluster's data, which stay as long as its PVCs do. Does not
// require `database`.
std::vector<const base::Json*> notesAboutData(const api::ScalableApp& app, int64_t cluster,
                                              const Observed& observed);

}  // namespace plan
