// Warnings about a database that works, but has a setting or state that is unsafe or ineffective.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

void reportWarnings(const Cluster& db, const DatabaseCluster& cluster, base::WallTime now,
                    TierState& out);

}  // namespace plan
