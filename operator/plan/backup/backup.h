// The backup tier: a pod that takes backups of the database with pgBackRest, and CronJobs for the
// schedule and for rehearsals.
//
//   static const std::vector<Tier> kTiers{databaseTier(), ..., backupTier()};
//
// The pod decides when a backup is needed and what can be restored (operator/patroni/backup), so
// backups go on while the operator is down. Thread safety: pure functions.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier backupTier();

}  // namespace plan
