// The version of HAProxy that the load balancers run, and the warnings that depend on it.
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> balancerVersionPolls(const Observed& observed);

// Warns of a series that was not tested, and of an earlier operator's configuration that loses
// requests on the version that runs.
void reportBalancerVersions(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
