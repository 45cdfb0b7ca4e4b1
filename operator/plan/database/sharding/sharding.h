// The sharding tier: clusters 1 and up of a database, and the variables with the shards' addresses.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier shardingTier();

}  // namespace plan
