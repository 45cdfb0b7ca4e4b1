// Turns the report of the shard mover, the process that moves shards between database clusters,
// into the status of the shards and the condition ShardsPlaced.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/database/contract.h"
#include "plan/database/sharding/map.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kPlacedCondition = "ShardsPlaced";

struct MoverReport {
    contract::Sharding settings;  // the settings that the shard mover should have
    bool reported = false;        // the shard mover runs on cluster 0's primary and has reported
    contract::ShardsTag tag = {};
    ShardMap map;                   // each shard's cluster; last known values if not `reported`
    bool current = false;           // the mover has picked up `settings`
    std::string pausedFor = {};     // why moves are paused (an unconfirmed upgrade), or ""
    bool heldForOperation = false;  // moves wait for a database operation, not for a migration
    bool routed = false;            // every pooler can route to every shard and database
};

MoverReport moverReport(const api::ScalableApp& app, const Observed& observed);

// Adds the shards and their moves to the summary, and adds the condition ShardsPlaced and its
// events.
void reportShards(const api::ScalableApp& app, const MoverReport& report, base::WallTime now,
                  TierState& out);

}  // namespace plan
