// Checks whether the edges can connect to the web tier at all. The poll of the health path cannot
// distinguish a connection failure from slow or failing web pods.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

// Returns polls only if the edges have had no response from any origin for a while.
std::vector<PodRequest> edgeConnectionPolls(const api::ScalableApp& app, const Observed& observed);

void reportEdgesWithoutServers(const api::ScalableApp& app, const Observed& observed,
                               TierState& out);

}  // namespace plan
