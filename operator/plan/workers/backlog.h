// Reads a worker's backlog from a RabbitMQ queue or from lists in Redis.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "plan/root_cause.h"
#include "plan/types.h"

namespace plan {

// Returns the backlog polls. A response causes a reconcile only if it changes the number of workers
// needed, or, while reportsBacklog() is true, the backlog itself.
std::vector<PodRequest> workerBacklogPolls(const api::ScalableApp& app, const api::Worker& worker,
                                           const Observed& observed);

// Returns whether the status includes the backlog. Each change is a status write, so this is true
// only during a chaos run, which needs to see whether a worker takes jobs.
bool reportsBacklog(const api::Worker& worker, const Observed& observed);

// Returns the worker's backlog, or nothing if it is unknown.
std::optional<int64_t> workerBacklog(const api::ScalableApp& app, const api::Worker& worker,
                                     const Observed& observed);

// Returns whether the servers are ready, but have not responded for `time`. A leader election does
// not count as silence.
bool backlogIsSilent(const api::Worker& worker, const Observed& observed,
                     std::chrono::seconds time);

// Returns why the lists cannot be read although Redis is ready. Jobs may then wait without a
// worker.
std::optional<Cause> listProblem(const api::Worker& worker, const Observed& observed);

}  // namespace plan
