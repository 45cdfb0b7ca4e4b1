// What the database tier tells of itself: conditions DatabaseReady and ReplicationHealthy, and
// status.database.
//
//   plan::TierState state = plan::databaseState(db, observed);
//
// Nothing in it changes by itself every few seconds: each change is a write of the status.
// Thread safety: pure functions.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/tier.h"

namespace plan {

TierState databaseState(const Cluster& db, const Observed& observed);

std::optional<Hop> databaseHop(const HopEvidence& seen);

}  // namespace plan
