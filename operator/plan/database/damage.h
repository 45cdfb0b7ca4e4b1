// Warns of pages with a wrong checksum, which a member or its backup has met.
//
//   plan::reportDamage(db, cluster, plan::repositoryReport(db, observed), state);
//
// Thread safety: pure function.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

// `backups`: the answer of the backup pod, if there is one.
void reportDamage(const Cluster& db, const DatabaseCluster& cluster,
                  const std::optional<base::Json>& backups, TierState& out);

}  // namespace plan
