// Reports what a database pod (a member) waits for before a switchover or a restart, while it still
// serves its clients (operator/patroni/preparation.py).
#pragma once

#include <string>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

// Describes what the member waits for, or returns "" if it is not preparing anything.
std::string preparationOf(const DatabaseMember& member);

// Returns why the member has just refused a switchover, or "" if it has not.
std::string switchoverRefusalOf(const DatabaseMember& member);

// Lists a member's wait before a switchover or restart in `status.operations`. This includes a wait
// caused by a node drain, which the operator does not see otherwise.
void reportPreparation(const Cluster& db, const DatabaseCluster& cluster, base::WallTime now,
                       TierState& out);

}  // namespace plan
