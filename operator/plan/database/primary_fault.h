// A primary that holds the leader lock and that clients cannot use. The members find this out and
// fail over by themselves. The operator reports it, with a command for when they may not.
//
//   if (auto cause = plan::primaryFault(db, cluster, observed)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/root_cause.h"

namespace plan {

// Empty: the primary reports no fault.
std::optional<Cause> primaryFault(const Cluster& db, const DatabaseCluster& cluster,
                                  const Observed& observed);

// The primary cannot stop in order, and no standby is known to have all of its commits.
bool cannotHandOver(const DatabaseCluster& cluster);

}  // namespace plan
