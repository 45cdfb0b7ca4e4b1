// What tiers need to know of `geo.regions`: whether this region writes. That follows the database
// as the last status reported it, because a manifest may be older than a failover.
//
//   if (!plan::writesHere(app)) { ... no migration starts ... }
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>

#include "api/scalable_app.h"

namespace plan {

// Also true without `geo.regions`.
bool writesHere(const api::ScalableApp& app);

// A handover waits for what runs, so nothing new may start.
bool isDraining(const api::ScalableApp& app);

// The other region is the primary, and takes writes.
bool otherRegionLeads(const api::ScalableApp& app);

// By job: the time up to which the region that handed over has started its runs.
std::map<std::string, base::WallTime> jobsStoppedAt(const api::ScalableApp& app);

// A scheduled run that could not start for this long is skipped.
inline constexpr std::chrono::seconds kJobStartingDeadline{600};

// The times of a CronJob. Both return 1970 if it has none.
base::WallTime cronJobCreation(const base::Json& cronJob);
base::WallTime lastScheduleOf(const base::Json& cronJob);

bool hasShardsInTwoRegions(const api::ScalableApp& app);

// A handover is asked for or under way.
bool changesRegions(const api::ScalableApp& app);

// The application without the workers and jobs that may not run in this region now. A standby region
// keeps no suspended CronJob, because that would make up for a run that the other region has done.
// Empty: nothing has to be left out.
std::optional<api::ScalableApp> limitedToRegion(const api::ScalableApp& app);

// Changes when the other region is purged, when this one takes over, and when a forced failover may
// have lost cached rows. Empty without `geo.regions`.
std::string purgeOfRegions(const api::ScalableApp& app);

}  // namespace plan
