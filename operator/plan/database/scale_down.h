// Delays a scale-down until the member to be removed has archived the WAL from its time as the
// primary. That WAL may exist on no other member, and without it the archive has a gap.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

bool lastMemberAwaitsArchive(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                             base::WallTime now);

// Adds the wait to `status.operations`, whose start time is the basis of its timeout. `size` is the
// final number of members.
void reportScaleDown(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                     int64_t size, base::WallTime now, TierState& out);

}  // namespace plan
