// The backup tier: a pod that takes backups of the database with pgBackRest, and CronJobs for
// scheduled backups and for test restores (rehearsals). The pod decides when a backup is needed and
// what can be restored (operator/patroni/backup), so backups continue while the operator is down.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier backupTier();

}  // namespace plan
