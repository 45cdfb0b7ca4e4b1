// What a Job and its pods say, for the migration and for the runs of scheduled jobs.
//
//   for (const auto* job : plan::jobsOf(observed, "migration")) {
//       if (plan::isUnderWay(*job, observed)) { ... deleting it would kill a program ... }
//   }
//
// Thread safety: pure functions; what is returned refers to what was given.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/root_cause.h"
#include "plan/types.h"

namespace plan {

// The newest first, without those that are being deleted.
std::vector<const base::Json*> jobsOf(const Observed& observed, const std::string& tier);

// The newest first, without evicted pods: the Job replaces those.
std::vector<const base::Json*> podsOfJob(const base::Json& job, const Observed& observed);

// `how`: "Complete" or "Failed". Null: it has not.
const base::Json* endedAs(const base::Json& job, const char* how);

bool isFinished(const base::Json& job);
// The pod has not reached the phase Succeeded or Failed.
bool isActivePod(const base::Json& pod);
// It is active, and not past its grace period. A pod on a lost node stays listed after that.
bool mayRun(const base::Json& pod, base::WallTime now);
// An active pod, or a Deployment, ReplicaSet, Job or CronJob that has one or may start one.
bool runsOrMayStartPods(const base::Json& object);

// Why the program of an unfinished Job has not started. Empty once it has.
std::optional<Cause> whyNotStarted(const base::Json& job, const Observed& observed);

// The Job's program runs, or nothing keeps it from starting at any moment.
bool isUnderWay(const base::Json& job, const Observed& observed);

// The status of the container that failed; null if none did. Sidecars end with an error because the
// program has ended, so `initContainers` is only for a Job that has failed.
const base::Json* failedContainer(const std::vector<const base::Json*>& pods, bool initContainers);

// "exit code 3 of container task"; empty if no pod is left that tells.
std::string exitOf(const std::vector<const base::Json*>& pods);

bool ranOutOfTime(const base::Json& job, const std::vector<const base::Json*>& pods);

// Of the container that failed, with credentials masked (log_excerpt.h).
std::vector<std::string> lastLogLines(const api::ScalableApp& app,
                                      const std::vector<const base::Json*>& pods);

}  // namespace plan
