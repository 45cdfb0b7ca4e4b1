// The size that the members' PVCs need, with `storage.maxSizeGiB`, and the size that they have.
//
//   plan::growVolumes(plan::withRoomToGrow(db, set, view, cluster), view, observed, intents);
//
// Thread safety: pure functions.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"

namespace plan {

// `set` with the size that all of its PVCs should have now.
MemberSet withRoomToGrow(const Cluster& db, MemberSet set, const SetView& view,
                         const DatabaseCluster& cluster);

// The actual capacity of the smallest volume that a member runs on. The spec's size until one is bound.
int64_t smallestCapacityGiB(const Cluster& db, const DatabaseCluster& cluster,
                            const Observed& observed);

}  // namespace plan
