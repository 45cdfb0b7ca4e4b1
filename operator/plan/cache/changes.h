// The order in which the pods of a Redis set change, so that the set keeps its data and accepts
// writes. README.md describes how a cache that starts to hold jobs gets PVCs without losing data.
#pragma once

#include "plan/cache/sets.h"

namespace plan {

// Returns the sets of the spec, adjusted to the volumes of their running members. A set keeps its
// existing PVCs unless the spec says `persistence: None`.
std::vector<CacheSet> runningCacheSets(const api::ScalableApp& app, const Observed& observed);

// Whether the set's StatefulSet is about to be replaced with one that has PVCs.
bool isGainingVolumes(const CacheSet& set, const Observed& observed);

// Returns whether the StatefulSet was deleted for a replacement with PVCs, and its pods still run.
bool awaitsSuccessor(const CacheSet& set, const Observed& observed);

// Returns the set with the size of the next step towards `asked`. Three members shrink to two
// before they shrink to one.
CacheSet scaleStep(const CacheSet& asked, const Observed& observed);

// Returns the PVCs of removed members to delete, so that a member that is added again starts empty,
// and records the removal in `wanted`. Kubernetes' `whenScaled` policy is not used, because it
// would also delete the PVCs when someone else scales the set.
std::vector<const base::Json*> claimsOfRemovedMembers(const CacheSet& asked, base::Json& wanted,
                                                      const Observed& observed);

// Returns the outdated pods to delete now, usually at most one. Returns the StatefulSet itself if
// it has to be replaced with one that has PVCs. `wanted` is the planned StatefulSet.
std::vector<const base::Json*> nextReplaced(const CacheSet& set, const base::Json& wanted,
                                            const Observed& observed);

}  // namespace plan
