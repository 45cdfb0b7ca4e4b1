// The status of the workers, over all their Deployments.
#pragma once

#include "plan/tier.h"

namespace plan {

// The topology key for a singleton worker. All nodes that can run an image share its value.
inline constexpr const char* kSingletonDomain = "kubernetes.io/os";

// The reason while a singleton's replacement waits for a pod that does not end.
inline constexpr const char* kOldPodRemains = "OldPodRemains";

// Returns the Deployments and running pods of singleton workers that `app` no longer has. A new
// worker may be one of them under another name, so it is created only once they are gone.
std::vector<const base::Json*> droppedSingletons(const api::ScalableApp& app,
                                                 const Observed& observed);

TierState workersState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
