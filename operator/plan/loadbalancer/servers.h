// Whether the load balancers have any web pod to send requests to. It is read from HAProxy's own
// metrics, which the configurations of all releases have. Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> balancerServerPolls(const Observed& observed);

void reportBalancersWithoutServers(const api::ScalableApp& app, const Observed& observed,
                                   TierState& out);

}  // namespace plan
