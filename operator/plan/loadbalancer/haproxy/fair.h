// The HAProxy rules of `bulkhead.order: Fair`: when the pods are full, light clients go first.
//
// The public frontend ranks each request by its client's requests in flight, plus 8 if it has no
// credentials. The backends with pods serve low ranks first, and answer high ranks with 429: those
// without credentials before the queue is full. A 429 is no error for the breaker, for a canary or
// for `HighErrorRate`. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

bool ordersFairly(const api::Resilience& resilience);

// For the public frontend behind edges, while their key is still in the request.
std::string fairEdgeRules();
// For the public frontend, before the rules of the breaker and of the canary.
std::string fairRankRules(const HaproxyModel& model);
// For a backend with pods, whose queue takes `pending` requests.
std::string fairQueueRules(const std::string& backend, int64_t pending);
// A section of its own.
std::string fairClientTable();

}  // namespace plan
