// The state of `geo.regions` that other tiers need, above all whether this region accepts writes.
// The answers come from the database's last reported status, because the manifest may be older than
// a failover.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>

#include "api/scalable_app.h"

namespace plan {

// Whether this region accepts writes. This is always true without `geo.regions`.
bool writesHere(const api::ScalableApp& app);

// Whether this region is about to hand the primary role to the other region, and waits for running
// work to finish. No new work may start meanwhile.
bool isDraining(const api::ScalableApp& app);

// Whether the other region is the primary and accepts writes.
bool otherRegionLeads(const api::ScalableApp& app);

// Returns, for each scheduled job by name, the time up to which the previous primary region has
// already started its runs.
std::map<std::string, base::WallTime> jobsStoppedAt(const api::ScalableApp& app);

// A scheduled run that could not start for this long is skipped.
inline constexpr std::chrono::seconds kJobStartingDeadline{600};

// These return a CronJob's creation time and its last schedule time, or 1970 if the time is
// missing.
base::WallTime cronJobCreation(const base::Json& cronJob);
base::WallTime lastScheduleOf(const base::Json& cronJob);

bool hasShardsInTwoRegions(const api::ScalableApp& app);

// Whether a planned move of the primary role to the other region is requested or under way.
bool changesRegions(const api::ScalableApp& app);

// Returns the application without the workers and jobs that may not run in this region now, or
// nothing if all may run. A standby region's CronJobs are removed instead of suspended, because a
// resumed CronJob would repeat a run that the other region has done.
std::optional<api::ScalableApp> limitedToRegion(const api::ScalableApp& app);

// Returns a token whose change makes the edges purge their caches. It is empty without
// `geo.regions`. It changes when the other region's `cdn.purgeToken` changes, when this region
// becomes the primary, and when a forced failover may have lost rows that cached pages show.
std::string purgeOfRegions(const api::ScalableApp& app);

}  // namespace plan
