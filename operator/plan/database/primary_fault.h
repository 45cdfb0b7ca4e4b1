// Reports a primary that holds the leader lock but that clients cannot use. The members detect this
// and fail over by themselves. When they may not, the report includes a command for the user.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/root_cause.h"

namespace plan {

// Returns the cause for a faulty primary, or nothing if the primary has no known fault.
std::optional<Cause> primaryFault(const Cluster& db, const DatabaseCluster& cluster,
                                  const Observed& observed);

// Whether the primary cannot shut down cleanly, and no standby is known to have all of its commits.
bool cannotHandOver(const DatabaseCluster& cluster);

}  // namespace plan
