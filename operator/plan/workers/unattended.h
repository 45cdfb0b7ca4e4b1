// Detects workers that run but take no messages, such as a program that has lost its connection.
#pragma once

#include <optional>
#include <vector>

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kNoConsumer = "NoConsumer";

// Returns the polls for the consumers of a worker's queue. The worker must have a `queue`.
std::vector<PodRequest> consumerPolls(const api::ScalableApp& app, const api::Worker& worker,
                                      const Observed& observed);

// Returns a problem if messages have waited too long without a consumer. Also records the start of
// the wait in the status. The worker must have a `queue` and a ready pod.
std::optional<Cause> unattendedQueue(const api::ScalableApp& app, const api::Worker& worker,
                                     const Observed& observed, TierState& out);

}  // namespace plan
