// What is unsafe or not in force in a database that works.
//
//   plan::reportWarnings(db, cluster, state);
//
// Thread safety: pure functions.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

void reportWarnings(const Cluster& db, const DatabaseCluster& cluster, base::WallTime now,
                    TierState& out);

}  // namespace plan
