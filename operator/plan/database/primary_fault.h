// Reports a primary that holds Patroni's leader lock but that clients cannot use. A standby
// normally takes over by itself. If that is not allowed, for example because it could lose commits,
// the report suggests a command for the user to run.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/root_cause.h"

namespace plan {

std::optional<Cause> primaryFault(const Cluster& db, const DatabaseCluster& cluster,
                                  const Observed& observed);

// Whether the primary cannot shut down cleanly, and no standby is known to have all of its commits.
bool cannotHandOver(const DatabaseCluster& cluster);

}  // namespace plan
