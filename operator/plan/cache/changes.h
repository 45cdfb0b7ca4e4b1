// In which order the pods of a set change, so that it keeps its data and goes on taking writes.
//
//   CacheSet now = plan::scaleStep(set, observed);     // of three to one: two first
//   for (const auto* pod : plan::nextReplaced(now, statefulSet, observed)) { ... }
//
// A cache that comes to hold jobs gets PVCs without losing its data: see README.md.
// Thread safety: pure functions.
#pragma once

#include "plan/cache/sets.h"

namespace plan {

// Returns the sets of the spec, with what their running members say about volumes. A set keeps the
// PVCs that it has unless the spec says `persistence: None`.
std::vector<CacheSet> runningCacheSets(const api::ScalableApp& app, const Observed& observed);

// Whether the set's StatefulSet is about to be replaced with one that has PVCs.
bool isGainingVolumes(const CacheSet& set, const Observed& observed);

// Whether that StatefulSet has gone, and its members run on without one.
bool awaitsSuccessor(const CacheSet& set, const Observed& observed);

// What there can be now on the way to what is asked for.
CacheSet scaleStep(const CacheSet& asked, const Observed& observed);

// The PVCs to delete, so that a member that is added again starts empty. Kubernetes' `whenScaled`
// would also delete them when someone else scales the set. Records the removal in `wanted`.
std::vector<const base::Json*> claimsOfRemovedMembers(const CacheSet& asked, base::Json& wanted,
                                                      const Observed& observed);

// The pods that get the present template now: as a rule at most one. Or the StatefulSet itself, if
// it has to make way for one with PVCs. `wanted`: the StatefulSet.
std::vector<const base::Json*> nextReplaced(const CacheSet& set, const base::Json& wanted,
                                            const Observed& observed);

}  // namespace plan
