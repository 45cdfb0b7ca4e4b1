// Continues the schedule of `jobs` across a handover between regions. The primary region suspends
// its CronJobs, and its members report to the other region up to when each has run. The CronJobs
// there continue from that time.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "plan/tier.h"

namespace plan {

// Returns a CronJob that can still start a run, or null.
const base::Json* unsuspendedCronJob(const Observed& observed);

// Returns, by job name, the time in Unix seconds after which this region has started no run.
std::map<std::string, int64_t> jobStopTimes(const api::ScalableApp& app, const Observed& observed);

// Keeps `status.geo.jobsStoppedAt` from the start of a term until the CronJobs have caught up.
// `reported` has the stop times that the members report.
void followStoppedJobs(const api::ScalableApp& app, const Observed& observed,
                       const std::map<std::string, int64_t>& reported, TierState& out);

}  // namespace plan
