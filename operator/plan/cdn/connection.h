// Whether the edges can connect to the web tier at all. The poll of its health path cannot tell that
// from web pods that are slow or failing. Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

// Only for edges that have had no response from any origin for a while.
std::vector<PodRequest> edgeConnectionPolls(const api::ScalableApp& app, const Observed& observed);

void reportEdgesWithoutServers(const api::ScalableApp& app, const Observed& observed,
                               TierState& out);

}  // namespace plan
