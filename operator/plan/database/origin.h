// Reports whether the database was created as the spec asks: restored from a backup, or new with
// the given locale.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// Whether the database is a restored copy that is not in use yet: its application has no web pods,
// workers or jobs.
bool awaitsSwap(const Cluster& db);

// Reports how the database was created. `settings` is Patroni's current dynamic configuration, or
// empty if no primary has responded.
void reportOrigin(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                  const std::optional<base::Json>& settings, base::WallTime now, TierState& out);

}  // namespace plan
