// The HAProxy rules that send a host or a path to a worker's Service.
//
// Like those of the bucket, these requests leave the frontend before the breaker, the canary, the
// retry hop and the bulkhead see them, which all judge web pods. Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// For the public frontend, before the rules that concern web pods. The first matching route wins.
std::string workerRequestRules(const std::vector<HaproxyRoute>& routes);

// After the rules of the retry budget, which is for the web tier alone.
inline constexpr const char* kWorkerBudgetRule =
    "    http-after-response set-var(proc.tokens) var(proc.tokens),add(txn.spent) if "
    "{ var(txn.worker) -m found } { var(txn.spent) -m found }\n";

inline constexpr const char* kWorkerRoute =
    "    use_backend worker.%[var(txn.worker)] if { var(txn.worker) -m found }\n";

std::string workerBackends(const std::vector<HaproxyRoute>& routes);

}  // namespace plan
