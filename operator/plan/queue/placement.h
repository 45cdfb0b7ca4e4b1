// Where brokers run: on different nodes and in different zones, as far as their volumes allow.
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

// Adds spread constraints and zone affinity to the spec of a broker's pod.
void placeBroker(const api::ScalableApp& app, base::Json& podSpec);

// The spread is required, because a volume keeps a broker where it first ran. Brokers that had to
// share a node or zone violate it once the cluster grows, and one that restarts then fits nowhere.
// These patches take the other brokers out of the scheduler's count, which needs no restart.
std::vector<Patch> relaxSpread(const Observed& observed);

}  // namespace plan
