// The version of HAProxy that the load balancers run.
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> balancerVersionPolls(const Observed& observed);

// Warns of a series that was not tested.
void reportBalancerVersions(const Observed& observed, TierState& out);

}  // namespace plan
