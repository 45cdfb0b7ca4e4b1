// The HAProxy rules of `bulkhead.order: Fair`: when the pods are full, light clients go first.
//
// The public frontend ranks each request by its client's requests in flight, plus 8 if the request
// has no credentials. The backends serve low ranks first and reject high ranks with 429, those
// without credentials even before the queue is full. A 429 is no error for the circuit breaker, a
// canary or `HighErrorRate`.
#pragma once

#include <cstdint>
#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

bool ordersFairly(const api::Resilience& resilience);

// Returns rules for a public frontend behind edges. Place them before the edges' key is removed.
std::string fairEdgeRules();
// Returns rules for the public frontend, before those of the circuit breaker and the canary.
std::string fairRankRules(const HaproxyModel& model);
// Returns rules for a backend with pods, whose queue holds up to `pending` requests.
std::string fairQueueRules(const std::string& backend, int64_t pending);
// Returns a separate section with the stick table of each client's requests in flight.
std::string fairClientTable();

}  // namespace plan
