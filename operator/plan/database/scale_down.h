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

// Lists a delayed scale-down in `status.operations`. The time limit for the member to rejoin counts
// from that entry's start time. `size` is the number of members after the scale-down.
void reportScaleDown(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                     int64_t size, base::WallTime now, TierState& out);

}  // namespace plan
