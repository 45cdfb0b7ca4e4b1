// The HAProxy rules that send a host or a path to a worker's Service. These requests bypass the
// circuit breaker, the canary, the retries and the bulkhead, which are all meant for web pods.
#pragma once

#include <string>
#include <vector>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Returns rules for the public frontend, before those for web pods. The first matching route wins.
std::string workerRequestRules(const std::vector<HaproxyRoute>& routes);

// The retry budget is only for the web tier, but its rules charge every retry. This rule refunds
// the retries of a request to a worker. Place it after the budget's rules.
inline constexpr const char* kWorkerBudgetRule =
    "    http-after-response set-var(proc.tokens) var(proc.tokens),add(txn.spent) if "
    "{ var(txn.worker) -m found } { var(txn.spent) -m found }\n";

inline constexpr const char* kWorkerRoute =
    "    use_backend worker.%[var(txn.worker)] if { var(txn.worker) -m found }\n";

std::string workerBackends(const std::vector<HaproxyRoute>& routes);

}  // namespace plan
