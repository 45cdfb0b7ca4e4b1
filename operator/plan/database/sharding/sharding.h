// The sharding tier: the PostgreSQL clusters that sharding adds to the database tier's cluster 0,
// and the environment variables with the shards' addresses.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier shardingTier();

}  // namespace plan
