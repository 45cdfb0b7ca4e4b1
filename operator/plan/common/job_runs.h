// Reads the state of Jobs and their pods, for migrations and scheduled jobs. The returned pointers
// refer into the arguments.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/root_cause.h"
#include "plan/types.h"

namespace plan {

// Returns the tier's Jobs, newest first, except those that are being deleted.
std::vector<const base::Json*> jobsOf(const Observed& observed, const std::string& tier);

// Returns the Job's pods, newest first. Evicted pods are left out, because the Job replaces them.
std::vector<const base::Json*> podsOfJob(const base::Json& job, const Observed& observed);

// Returns the Job's condition of the type `how` ("Complete" or "Failed"), or null unless it is
// True.
const base::Json* endedAs(const base::Json& job, const char* how);

bool isFinished(const base::Json& job);
// Whether the pod has not reached the phase Succeeded or Failed.
bool isActivePod(const base::Json& pod);
// Whether the pod is active and not past its termination grace period. The second check is for
// deleted pods on a lost node, which stay listed after that period.
bool mayRun(const base::Json& pod, base::WallTime now);
// Whether the object is an active pod, or a Deployment, ReplicaSet, Job or CronJob that has pods or
// may create pods.
bool runsOrMayStartPods(const base::Json& object);

// Returns why the program of an unfinished Job has not started, or nothing once it has started.
std::optional<Cause> whyNotStarted(const base::Json& job, const Observed& observed);

// Whether the Job's program is running or can start at any moment.
bool isUnderWay(const base::Json& job, const Observed& observed);

// Returns the status of the container that failed, or null if none did. Set `initContainers` only
// for a failed Job: they include sidecars, which may exit with an error even after a success.
const base::Json* failedContainer(const std::vector<const base::Json*>& pods, bool initContainers);

// Returns a text like "exit code 3 of container task", or "" if no remaining pod shows a failure.
std::string exitOf(const std::vector<const base::Json*>& pods);

bool ranOutOfTime(const base::Json& job, const std::vector<const base::Json*>& pods);

// Returns the last log lines of the failed container, with credentials masked (log_excerpt.h).
std::vector<std::string> lastLogLines(const api::ScalableApp& app,
                                      const std::vector<const base::Json*>& pods);

}  // namespace plan
