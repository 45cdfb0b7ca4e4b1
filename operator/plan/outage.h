// Whether visitors are served, read from a status. A tier that has never served is starting, and
// one that has served and no longer does is down. Only the second is an outage.
//
//   plan::recordStartingTiers(status, app);
//   for (const auto& [tier, isDown] : plan::tiersDown(status)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/json_fwd.h"

namespace plan {

// Sets `startingTiers` and `sets[].starting`, given the object with its previous status. They are
// kept there, so that a restart of the operator does not turn an outage into a first start.
void recordStartingTiers(base::Json& status, const base::Json& app);

// False while nobody expects the application to serve: in its first start, in maintenance, while
// `Recreate` interrupts it, without web pods in the spec, and while it is paused and somebody has
// scaled a tier to zero.
bool isInService(const base::Json& status);

// An entry for each tier that visitors depend on. None is down unless the application is in service.
std::map<std::string, bool> tiersDown(const base::Json& status);

// The regions are out of sync only in clusters without a shard, so a failover would lose nothing.
bool regionsAwaitOnlyEmptyClusters(const base::Json& status);

// For a status that no plan renews. Its tiers get the ready pods that their workloads have now, and
// one without any no longer serves.
base::Json withCurrentPods(base::Json status, const std::vector<base::Json>& children);

}  // namespace plan
