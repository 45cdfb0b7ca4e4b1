// The settings of the shard mover, which runs on the primary of cluster 0
// (operator/patroni/shards/coordinator.py). The mover keeps working while the operator is down, and
// reports in the tag `shards`.
#pragma once

#include <cstdint>

#include "api/scalable_app.h"
#include "plan/database/feature.h"
#include "plan/types.h"

namespace plan {

DatabaseFeature shardingFeature();

// The work during which no shard moves.
struct MoverHold {
    std::string what = {};     // empty if nothing blocks the moves
    bool isOperation = false;  // false for a migration
};

MoverHold moverHold(const api::ScalableApp& app, const Observed& observed);

// Returns the mover's settings. Its tag repeats `id` once it acts on them, and `hold` once no shard
// is moving.
contract::Sharding moverSettings(const api::ScalableApp& app, const Observed& observed);

// Whether a migration that is due waits for the split. Until the split ends, `app` has rows that
// have moved and refuses to change them, which fails a backfill. The migration goes first if the
// split is paused or needs a change of the schema.
bool splitGoesFirst(const api::ScalableApp& app, const Observed& observed);

// Returns what blocks shard moves besides migrations and the work in busy.h, or "". Such a wait may
// last for days, so it pauses the mover instead of holding it: under a hold, new tables would get
// no key checks.
std::string whatElseHoldsMoves(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
