// The status of the load balancer tier: its pods and the states of their circuit breakers.
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kCircuitCondition = "CircuitOpen";

TierState balancerState(const api::ScalableApp& app, const Observed& observed);
std::optional<Hop> balancerHop(const HopEvidence& seen);

}  // namespace plan
