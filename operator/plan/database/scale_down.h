// Keeps the member that a scale-down removes next, until it has archived the WAL from its time as the
// primary. No other member has to have that WAL, and without it the archive has a gap.
//
//   if (plan::lastMemberAwaitsArchive(db, view, cluster, observed.now)) { ... keep the count ... }
//
// Thread safety: pure functions.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

bool lastMemberAwaitsArchive(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                             base::WallTime now);

// Adds the wait to `status.operations`, whose start time bounds it. `size`: the members to end with.
void reportScaleDown(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                     int64_t size, base::WallTime now, TierState& out);

}  // namespace plan
