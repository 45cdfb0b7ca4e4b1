// The state of a sharded database: its further clusters, and which shards can be reached.
//
//   plan::TierState state = plan::shardingState(app, observed);
//
// Thread safety: pure function.
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kShardsCondition = "ShardsReady";
// Of the further clusters. Cluster 0 has the conditions of the database and of its backups.
inline constexpr const char* kShardsReplicated = "ShardsReplicated";
inline constexpr const char* kShardsBackedUp = "ShardsBackedUp";

TierState shardingState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
