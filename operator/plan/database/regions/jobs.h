// Continues the scheduled jobs when another region becomes the primary. The old primary region
// suspends its CronJobs, and its database pods report when each job was last scheduled. The new
// primary region's CronJobs continue from those times.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "plan/tier.h"

namespace plan {

// Returns a CronJob that can still start a run, or null.
const base::Json* unsuspendedCronJob(const Observed& observed);

// Returns, by job name, the Unix time from which the next primary region must continue the job's
// schedule. This region has started no run that was due after that time.
std::map<std::string, int64_t> jobStopTimes(const api::ScalableApp& app, const Observed& observed);

// Records in `status.geo.jobsStoppedAt` when the previous primary region stopped each job, until
// this region's CronJobs have caught up. `reported` has those times, from the database's pods.
void followStoppedJobs(const api::ScalableApp& app, const Observed& observed,
                       const std::map<std::string, int64_t>& reported, TierState& out);

}  // namespace plan
