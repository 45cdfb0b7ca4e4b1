// The status of the workers, over all their Deployments.
#pragma once

#include "plan/tier.h"

namespace plan {

// The topology key of the pod anti-affinity that limits a singleton worker to one pod. All nodes
// that can run the image have the same OS label, so the rule covers the whole cluster.
inline constexpr const char* kSingletonDomain = "kubernetes.io/os";

// The status reason while a singleton worker's new pod waits for an old pod that does not exit.
inline constexpr const char* kOldPodRemains = "OldPodRemains";

// Returns the Deployments and running pods of singleton workers that were removed from the spec. A
// new worker may be a renamed singleton, so it is created only once these objects are gone.
std::vector<const base::Json*> droppedSingletons(const api::ScalableApp& app,
                                                 const Observed& observed);

TierState workersState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
