// The status of a sharded database: the reachable shards, and the health of clusters 1 and up.
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kShardsCondition = "ShardsReady";
// These cover database clusters 1 and up. The database and backup tiers report on cluster 0.
inline constexpr const char* kShardsReplicated = "ShardsReplicated";
inline constexpr const char* kShardsBackedUp = "ShardsBackedUp";

TierState shardingState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
