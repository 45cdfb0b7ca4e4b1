// Checks whether the load balancers have any web pod to send requests to. The check reads HAProxy's
// built-in metrics, which the balancers of every operator release have.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> balancerServerPolls(const Observed& observed);

void reportBalancersWithoutServers(const api::ScalableApp& app, const Observed& observed,
                                   TierState& out);

}  // namespace plan
