// How the workers do, over all their Deployments.
//
//   TierState state = plan::workersState(app, observed);
//
// Thread safety: pure function.
#pragma once

#include "plan/tier.h"

namespace plan {

// All nodes that can run an image are one domain of this topology key.
inline constexpr const char* kSingletonDomain = "kubernetes.io/os";

// The reason while a singleton's replacement waits for a pod that does not end.
inline constexpr const char* kOldPodRemains = "OldPodRemains";

// The Deployments and running pods of singletons that `app` no longer has. A new worker may be one
// of them under another name, so it is created only once they are gone.
std::vector<const base::Json*> droppedSingletons(const api::ScalableApp& app,
                                                 const Observed& observed);

TierState workersState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
