// Places the brokers on different nodes and in different zones, as far as their volumes allow.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

// Adds spread constraints and zone affinity to the spec of a broker's pod.
void placeBroker(const api::ScalableApp& app, base::Json& podSpec);

// Returns patches that label the running brokers so that the spread constraints ignore them, which
// needs no restart. Returns none unless the constraints keep a broker from being scheduled where
// its volume is. That happens if brokers once had to share a node or zone, and the Kubernetes
// cluster has grown since.
std::vector<Patch> relaxSpread(const Observed& observed);

}  // namespace plan
