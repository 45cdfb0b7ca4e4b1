// Grows the database pods' PVCs automatically up to `storage.maxSizeGiB`, and reads their size.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"

namespace plan {

// Returns `set` with the storage size that all of its PVCs should have now.
MemberSet withRoomToGrow(const Cluster& db, MemberSet set, const SetView& view,
                         const DatabaseCluster& cluster);

// Returns the capacity of the smallest volume that a member runs on, or the spec's size until a
// volume is bound.
int64_t smallestCapacityGiB(const Cluster& db, const DatabaseCluster& cluster,
                            const Observed& observed);

}  // namespace plan
