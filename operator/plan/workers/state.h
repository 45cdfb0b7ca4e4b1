// How the workers do, over all their Deployments.
//
//   TierState state = plan::workersState(app, observed);
//
// Thread safety: pure function.
#pragma once

#include "plan/tier.h"

namespace plan {

// The reason while a singleton's replacement waits for a pod that does not end.
inline constexpr const char* kOldPodRemains = "OldPodRemains";

TierState workersState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
