// The status of the web tier, over all its Deployments.
#pragma once

#include "plan/tier.h"

namespace plan {

// A condition that is False while the autoscaler has no CPU metrics and therefore does not scale.
inline constexpr const char* kScalingCondition = "AutoscalingActive";

// Returns whether the autoscaler has reported for a minute that it has no CPU metrics.
bool lacksMetrics(const base::Json& autoscaler, base::WallTime now);

TierState webState(const api::ScalableApp& app, const Observed& observed);
std::optional<Hop> webHop(const HopEvidence& seen);

}  // namespace plan
