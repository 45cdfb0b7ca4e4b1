// The repositories that other applications of this name have in the bucket. A cluster that is rebuilt
// from Git starts an empty database beside them.
//
//   plan::reportNeighbors(db, observed, report, state);
//
// Thread safety: pure functions.
#pragma once

#include <optional>

#include "plan/database/for_backups.h"
#include "plan/tier.h"

namespace plan {

// Keeps an empty database from counting as used when its application is deleted and applied again.
void markUnusedVolumes(const Cluster& db, const Observed& observed, TierIntents& out);

// Requires `location` in the summary of `out`.
void reportNeighbors(const Cluster& db, const Observed& observed,
                     const std::optional<base::Json>& report, TierState& out);

}  // namespace plan
