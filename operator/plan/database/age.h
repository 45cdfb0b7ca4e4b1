// Reports the problems of an aging database that operator/patroni/age.py finds: transaction IDs or
// sequences that run out, blocked vacuuming and outdated extensions.
#pragma once

#include "plan/database/patroni.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kVacuumHeldBack = "VacuumHeldBack";

// Adds the findings as warnings, so that a migration to a wider key can still run. The tier fails
// only once PostgreSQL refuses new IDs.
void reportAge(const Cluster& db, const DatabaseCluster& cluster, TierState& out);

StatusMetric ageMetric();

}  // namespace plan
