// The pooler tier: PgBouncer between the application and its database. The operator only runs it.
// The PostgreSQL pods themselves pause it around planned changes (operator/patroni/pooler).
#pragma once

#include "plan/database/bundle.h"
#include "plan/tier.h"

namespace plan {

Tier poolerTier();

// Returns the database tier's hooks that tell its pods which poolers to pause for a planned change.
DatabaseFeature poolerFeature();

}  // namespace plan
