// Whether the data is what the spec asked for when the database was created: restored from a backup,
// or new and with a locale.
//
//   plan::reportOrigin(db, view, cluster, settings, observed.now, state);
//
// Thread safety: pure function.
#pragma once

#include <optional>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/tier.h"

namespace plan {

// The size that a member has asked for, whose restore did not fit; 0 if none has.
int64_t restoreNeedsGiB(const SetView& view);

// Returns the major version of the PVC or backup that a member has refused because its image has
// another one. Returns 0 if no member has, or if any member is ready.
int64_t majorOfRefusedData(const SetView& view);

// Whether a restore is only being inspected: its application has no web pods, workers or jobs yet.
bool awaitsSwap(const Cluster& db);

// `settings`: those in force, if a primary has answered.
void reportOrigin(const Cluster& db, const SetView& view, const DatabaseCluster& cluster,
                  const std::optional<base::Json>& settings, base::WallTime now, TierState& out);

}  // namespace plan
