// Reports the problems of an aging database that operator/patroni/age.py finds: transaction IDs or
// sequences that run out, blocked vacuuming and outdated extensions.
#pragma once

#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kVacuumHeldBack = "VacuumHeldBack";

// Reports the problems of an aging database as warnings, because a failed tier would block the
// migration that widens an ID column. The tier fails only once PostgreSQL refuses new IDs.
void reportAge(const Cluster& db, const DatabaseCluster& cluster, TierState& out);

StatusMetric ageMetric();

}  // namespace plan
