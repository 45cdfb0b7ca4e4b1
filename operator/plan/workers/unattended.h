// Workers that run, but take no message: a program that has lost its connection and lives on.
//
//   auto polls = plan::consumerPolls(app, worker, observed);
//   if (auto cause = plan::unattendedQueue(app, worker, observed, state)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <vector>

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kNoConsumer = "NoConsumer";

// For a worker with a `queue`.
std::vector<PodRequest> consumerPolls(const api::ScalableApp& app, const api::Worker& worker,
                                      const Observed& observed);

// For a worker with a `queue` and a ready pod. Notes in the summary since when messages have waited.
std::optional<Cause> unattendedQueue(const api::ScalableApp& app, const api::Worker& worker,
                                     const Observed& observed, TierState& out);

}  // namespace plan
