// How the web tier does, over all its Deployments.
//
//   TierState state = plan::webState(app, observed);
//
// Thread safety: pure function.
#pragma once

#include "plan/tier.h"

namespace plan {

// False: the autoscaler does not know the use of cpu, and changes nothing.
inline constexpr const char* kScalingCondition = "AutoscalingActive";

// The autoscaler has reported for a minute that it has no CPU metrics.
bool lacksMetrics(const base::Json& autoscaler, base::WallTime now);

TierState webState(const api::ScalableApp& app, const Observed& observed);
std::optional<Hop> webHop(const HopEvidence& seen);

}  // namespace plan
