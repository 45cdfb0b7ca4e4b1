// The sharding tier: the further clusters of a database, and the variables that lead to its shards.
//
//   static const std::vector<Tier> kTiers{databaseTier(), poolerTier(), shardingTier(), ...};
//
// Thread safety: pure functions.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier shardingTier();

}  // namespace plan
