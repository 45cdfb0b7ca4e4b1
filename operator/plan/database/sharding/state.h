// The state of a sharded database: its further clusters, and which shards can be reached.
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kShardsCondition = "ShardsReady";
// These conditions cover clusters 1 and up. Cluster 0 has those of the database and backup tiers.
inline constexpr const char* kShardsReplicated = "ShardsReplicated";
inline constexpr const char* kShardsBackedUp = "ShardsBackedUp";

TierState shardingState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
