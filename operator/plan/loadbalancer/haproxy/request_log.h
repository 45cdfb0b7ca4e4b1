// HAProxy rules for the request log. Each function returns "" if `monitoring.requestLogs` is off.
//
// The public frontend writes the log. For retries and canaries (retry.h, canary.h), it forwards a
// request to an inner frontend, and cannot see which pod served it. The inner frontend therefore
// reports the pod, the timings and the termination state in a response header.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Returns rules for the public frontend.
std::string requestLogRules(const HaproxyModel& model);
// Returns rules for a backend with pods.
std::string podTraceRules(const HaproxyModel& model);
// Returns rules for the inner frontend that handles retries (retry.h).
std::string attemptLogRules(const HaproxyModel& model);

}  // namespace plan
