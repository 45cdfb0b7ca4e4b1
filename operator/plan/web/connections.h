// Measures the most database connections that one web pod or worker opens, for plan/capacity.h. The
// status keeps the peak of the current release, so it changes only when that peak rises.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> connectionPolls(const api::ScalableApp& app, const Observed& observed);

// Writes `status.web.scaling.connections`. The caller must first set `out.settled` and the web
// tier's pod counts in `out`.
void reportConnections(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
