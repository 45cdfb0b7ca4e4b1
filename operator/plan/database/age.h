// What an old database runs out of or has fallen behind with, as operator/patroni/age.py finds it.
//
//   plan::reportAge(db, cluster, state);
//
// Thread safety: pure functions.
#pragma once

#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kVacuumHeldBack = "VacuumHeldBack";

// Only warns until PostgreSQL refuses new IDs, so that the migration to a wider key can run.
void reportAge(const Cluster& db, const DatabaseCluster& cluster, TierState& out);

StatusMetric ageMetric();

}  // namespace plan
