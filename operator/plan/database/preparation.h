// What a member waits for before a switchover or a restart, while it still serves its clients
// (operator/patroni/preparation.py).
//
//   if (auto text = plan::preparationOf(*primary); !text.empty()) { ... }
#pragma once

#include <string>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

// Empty if the member prepares nothing.
std::string preparationOf(const DatabaseMember& member);

// Empty unless the member has just refused a switchover.
std::string switchoverRefusalOf(const DatabaseMember& member);

// Adds an item to `status.operations`, also for a drain, of which the operator knows nothing else.
void reportPreparation(const Cluster& db, const DatabaseCluster& cluster, base::WallTime now,
                       TierState& out);

}  // namespace plan
