// The pooler tier: PgBouncer between the application and its database. The database's members pause
// it around planned changes (operator/patroni/pooler), so the operator only has to run it.
#pragma once

#include "plan/database/bundle.h"
#include "plan/tier.h"

namespace plan {

Tier poolerTier();

// Returns the feature that tells the members which pooler pods to pause around a planned change.
DatabaseFeature poolerFeature();

}  // namespace plan
