// Reads from a status whether visitors are served. A tier that has never served is starting, and a
// tier that has served and no longer does is down. Only a tier that is down counts as an outage.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "api/status/app.h"

namespace plan {

// Sets `startingTiers` and `sets[].starting` in `status`. They are stored in the status so that an
// operator restart does not turn an outage into a first start.
void recordStartingTiers(api::AppStatus& status, const api::AppStatus& previous);

// Whether the application is expected to serve. It is not during its first start, in maintenance,
// while `Recreate` interrupts it, without web pods in the spec, or while it is paused with a tier
// scaled to zero.
bool isInService(const api::AppStatus& status);

// Returns, for each tier that visitors depend on, whether it is down. No tier is down unless the
// application is in service.
std::map<std::string, bool> tiersDown(const api::AppStatus& status);

// Whether the regions are out of sync only in clusters without a shard, so that a failover would
// lose nothing.
bool regionsAwaitOnlyEmptyClusters(const api::AppStatus& status);

// Updates the ready counts in a status that no plan is renewing, from the current workloads. A tier
// without a ready pod is marked as not serving.
void updateReadyPods(api::AppStatus& status, const std::vector<base::Json>& children);

}  // namespace plan
