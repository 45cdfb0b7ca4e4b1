// The size that the members' PVCs need, with `storage.maxSizeGiB`.
//
//   plan::growVolumes(plan::withRoomToGrow(db, set, view, cluster), view, observed, intents);
//
// Thread safety: pure function.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"

namespace plan {

// `set` with the size that all of its PVCs should have now.
MemberSet withRoomToGrow(const Cluster& db, MemberSet set, const SetView& view,
                         const DatabaseCluster& cluster);

}  // namespace plan
