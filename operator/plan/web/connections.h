// Measures the database connections of each web pod and worker, for plan/capacity.h.
//
//   auto polls = plan::connectionPolls(app, observed);
//   plan::reportConnections(app, observed, state);   // status.web.scaling.connections
//
// The status keeps the highest count of a release, so that an idle application causes no write.
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> connectionPolls(const api::ScalableApp& app, const Observed& observed);

// `out`: the web tier's state, with its counts and whether it is settled.
void reportConnections(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
