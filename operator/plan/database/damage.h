// Warns of pages with a wrong checksum, which a member or its backup has met.
//
//   plan::reportDamage(db, cluster, observed, state);
//
// Thread safety: pure function.
#pragma once

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

void reportDamage(const Cluster& db, const DatabaseCluster& cluster, const Observed& observed,
                  TierState& out);

}  // namespace plan
