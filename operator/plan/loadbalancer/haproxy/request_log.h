// The request log of `monitoring.requestLogs`. Each function returns an empty string without it.
//
// A request that passes an internal hop (retry.h, canary.h) reaches its pod in another HAProxy
// stream than the logged one. That stream reports the pod, the timers and the end state in a
// response header.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Returns rules for the public frontend.
std::string requestLogRules(const HaproxyModel& model);
// Returns rules for a backend with pods.
std::string podTraceRules(const HaproxyModel& model);
// Returns rules for the inner frontend of the retry hop.
std::string attemptLogRules(const HaproxyModel& model);

}  // namespace plan
