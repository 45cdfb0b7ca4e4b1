// Turns the shard mover's report into the status of the shards and the condition ShardsPlaced.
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
    contract::Sharding settings;  // the settings that the mover should have
    bool reported = false;        // cluster 0 has a primary whose mover has started
    contract::ShardsTag tag = {};
    ShardMap map;                   // from the last status if the mover has not reported
    bool current = false;           // the mover acts on `settings`
    std::string pausedFor = {};     // what pauses the mover other than the spec, if any
    bool heldForOperation = false;  // the hold is for an operation, not for a migration
    bool routed = false;            // every pooler can route to every shard and database
};

MoverReport moverReport(const api::ScalableApp& app, const Observed& observed);

// Adds the shards and their moves to the summary, and adds the condition ShardsPlaced and its
// events.
void reportShards(const api::ScalableApp& app, const MoverReport& report, base::WallTime now,
                  TierState& out);

}  // namespace plan
