// Warnings about a working database with something that is unsafe or has no effect.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

void reportWarnings(const Cluster& db, const DatabaseCluster& cluster, base::WallTime now,
                    TierState& out);

}  // namespace plan
