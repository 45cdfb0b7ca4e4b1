// Places the brokers on different nodes and in different zones, as far as their volumes allow.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

// Adds spread constraints and zone affinity to the spec of a broker's pod.
void placeBroker(const api::ScalableApp& app, base::Json& podSpec);

// Returns patches that exclude the running brokers from the spread constraints, without a restart,
// if those constraints keep a broker from its volume. Brokers that once had to share a node or zone
// violate the constraints after the cluster has grown, so a restarted broker would fit nowhere.
std::vector<Patch> relaxSpread(const Observed& observed);

}  // namespace plan
