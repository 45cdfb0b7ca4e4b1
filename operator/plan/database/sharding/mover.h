// What the mover on the primary of cluster 0 is told (operator/patroni/shards/coordinator.py). It
// works while the operator is down, and answers with the tag `shards`.
//
//   const bool holds = !plan::moverSettings(app, observed).hold.empty();
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>

#include "api/scalable_app.h"
#include "plan/database/feature.h"
#include "plan/types.h"

namespace plan {

DatabaseFeature shardingFeature();

// The tag repeats `id` once the mover acts on these settings, and `hold` once no shard moves.
contract::Sharding moverSettings(const api::ScalableApp& app, const Observed& observed);

// Whether a migration that is due waits for the split. Until the split ends, `app` has rows that
// have moved and refuses to change them, which fails a backfill. The migration goes first if the
// split is paused or needs a change of the schema.
bool splitGoesFirst(const api::ScalableApp& app, const Observed& observed);

// Besides migrations and the work of busy.h; empty: nothing. It may last for days, so it pauses the
// mover: under a hold, new tables would get no key checks.
std::string whatElseHoldsMoves(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
