// The state of the database tier: `status.database` and the conditions DatabaseReady and
// ReplicationHealthy. It must contain no value that changes every few seconds, because each change
// is a write of the status.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/tier.h"

namespace plan {

TierState databaseState(const Cluster& db, const Observed& observed);

std::optional<Hop> databaseHop(const HopEvidence& seen);

}  // namespace plan
