// Checks whether the edges can connect to the web tier at all. Requesting the health path cannot
// show this, because that also fails if the web pods are slow or return errors.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

// Returns the polls that make each edge test its connection to the web tier. There are none unless
// the edges have had no response from any origin for a while.
std::vector<PodRequest> edgeConnectionPolls(const api::ScalableApp& app, const Observed& observed);

void reportEdgesWithoutServers(const api::ScalableApp& app, const Observed& observed,
                               TierState& out);

}  // namespace plan
