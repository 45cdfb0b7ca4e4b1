// Where a worker's backlog comes from: a RabbitMQ queue, or lists in Redis.
//
//   auto polls = plan::workerBacklogPolls(app, worker, observed);
//   std::optional<int64_t> backlog = plan::workerBacklog(app, worker, observed);
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "plan/root_cause.h"
#include "plan/types.h"

namespace plan {

// Their digest is the number of workers needed, so a backlog that changes nothing causes no plan.
// While the backlog is reported, it is the backlog itself.
std::vector<PodRequest> workerBacklogPolls(const api::ScalableApp& app, const api::Worker& worker,
                                           const Observed& observed);

// A chaos run needs to see whether a worker takes jobs. Each change is a write of the status, so
// the backlog is reported only while one runs.
bool reportsBacklog(const api::Worker& worker, const Observed& observed);

// Empty: not known.
std::optional<int64_t> workerBacklog(const api::ScalableApp& app, const api::Worker& worker,
                                     const Observed& observed);

// The servers are ready, but have not answered for that long. An election is no such silence.
bool backlogIsSilent(const api::Worker& worker, const Observed& observed,
                     std::chrono::seconds time);

// Why the lists cannot be read although Redis is ready. Jobs may then wait with no worker running.
std::optional<Cause> listProblem(const api::Worker& worker, const Observed& observed);

}  // namespace plan
