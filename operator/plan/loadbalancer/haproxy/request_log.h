// The request log of `monitoring.requestLogs`. Each function is empty without that field.
//
// A request that takes a hop (retry.h, canary.h) meets its pod in another stream than the one that
// is logged. That stream reports the pod, its timers and its end in a response header.
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// For the public frontend.
std::string requestLogRules(const HaproxyModel& model);
// For a backend with pods.
std::string podTraceRules(const HaproxyModel& model);
// For the inner frontend of the retry hop.
std::string attemptLogRules(const HaproxyModel& model);

}  // namespace plan
