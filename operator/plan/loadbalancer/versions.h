// The version of HAProxy that the load balancers run.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> balancerVersionPolls(const Observed& observed);

// Adds a warning if a balancer runs an untested release series of HAProxy.
void reportBalancerVersions(const Observed& observed, TierState& out);

}  // namespace plan
