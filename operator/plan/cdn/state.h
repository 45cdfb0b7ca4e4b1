// The status of the edge tier: its pods, their cache version, and whether they reach an origin.
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kStaleCondition = "ServingStale";

TierState cdnState(const api::ScalableApp& app, const Observed& observed);
std::optional<Hop> cdnHop(const HopEvidence& seen);

}  // namespace plan
