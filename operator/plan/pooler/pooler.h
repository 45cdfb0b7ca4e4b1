// The pooler tier: PgBouncer between the application and its database.
//
//   static const std::vector<Tier> kTiers{databaseTier(), poolerTier(), ...};
//
// The members pause it around planned changes (operator/patroni/pooler), so the operator only has to
// run it. Thread safety: pure functions.
#pragma once

#include "plan/database/bundle.h"
#include "plan/tier.h"

namespace plan {

Tier poolerTier();

// Members pause the poolers around a planned change.
DatabaseFeature poolerFeature();

}  // namespace plan
