// What the mover has reported, as the status of the shards and the condition ShardsPlaced.
//
//   const plan::MoverReport report = plan::moverReport(app, observed);
//   plan::reportShards(app, report, observed.now, state);
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/database/contract.h"
#include "plan/database/sharding/map.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kPlacedCondition = "ShardsPlaced";

struct MoverReport {
    contract::Sharding settings;  // that it should have
    bool reported = false;        // cluster 0 has a primary, whose mover has begun
    contract::ShardsTag tag = {};
    ShardMap map;                   // that of the last status if there is no tag
    bool current = false;           // it acts on `settings`
    std::string pausedFor = {};     // empty: nothing, or the spec
    bool heldForOperation = false;  // and not for a migration
    bool routed = false;            // every pooler has every name
};

MoverReport moverReport(const api::ScalableApp& app, const Observed& observed);

// Adds the shards and the moves to the summary, the condition and its events.
void reportShards(const api::ScalableApp& app, const MoverReport& report, base::WallTime now,
                  TierState& out);

}  // namespace plan
