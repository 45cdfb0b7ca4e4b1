// Measures the database connections of each web pod and worker, for plan/capacity.h. The status
// keeps the highest count of a release, so that an idle application causes no write.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> connectionPolls(const api::ScalableApp& app, const Observed& observed);

// Writes `status.web.scaling.connections`. `out` must already have the web tier's pod counts and
// `settled`.
void reportConnections(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
