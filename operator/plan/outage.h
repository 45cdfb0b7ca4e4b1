// Reads from a status whether visitors are served. A tier that has never served is starting, and a
// tier that has served and no longer does is down. Only a tier that is down counts as an outage.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "api/status/app.h"

namespace plan {

// Records in `status` which tiers and members have never served (`startingTiers`,
// `sets[].starting`). Otherwise, a restarted operator would mistake an outage for a first start.
void recordStartingTiers(api::AppStatus& status, const api::AppStatus& previous);

// Whether the application is expected to serve. It is not expected to during its first start, in
// maintenance, or during the downtime of a `Recreate` rollout. The same holds if the spec has no
// web pods, or if the application is paused and a tier is scaled to zero.
bool isInService(const api::AppStatus& status);

// Returns, for each tier that visitors depend on, whether it is down. No tier is down unless the
// application is in service.
std::map<std::string, bool> tiersDown(const api::AppStatus& status);

// Whether some database clusters are out of sync between the regions, but none of them holds a
// shard. A region failover would then lose nothing.
bool regionsAwaitOnlyEmptyClusters(const api::AppStatus& status);

// Updates the ready counts from the current workloads while an invalid spec prevents a new status.
// A tier without a ready pod is marked as not serving.
void updateReadyPods(api::AppStatus& status, const std::vector<base::Json>& children);

}  // namespace plan
