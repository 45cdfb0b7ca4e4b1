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

// Whether a handover to the other region is waiting for running work, so that no new work may
// start.
bool isDraining(const api::ScalableApp& app);

// Whether the other region is the primary and accepts writes.
bool otherRegionLeads(const api::ScalableApp& app);

// Returns, by job name, the time up to which the previous primary region has started the job's
// runs.
std::map<std::string, base::WallTime> jobsStoppedAt(const api::ScalableApp& app);

// A scheduled run that could not start for this long is skipped.
inline constexpr std::chrono::seconds kJobStartingDeadline{600};

// These return a CronJob's creation time and its last schedule time, or 1970 if the time is
// missing.
base::WallTime cronJobCreation(const base::Json& cronJob);
base::WallTime lastScheduleOf(const base::Json& cronJob);

bool hasShardsInTwoRegions(const api::ScalableApp& app);

// Whether a handover between the regions is requested or under way.
bool changesRegions(const api::ScalableApp& app);

// Returns the application without the workers and jobs that may not run in this region now, or
// nothing if all may run. A standby region keeps no suspended CronJob, because on resuming it would
// repeat a run that the other region has done.
std::optional<api::ScalableApp> limitedToRegion(const api::ScalableApp& app);

// Returns a token whose change purges the edges' caches. It changes when the other region is
// purged, when this region takes over, and when a forced failover may have lost cached rows. It is
// empty without `geo.regions`.
std::string purgeOfRegions(const api::ScalableApp& app);

}  // namespace plan
