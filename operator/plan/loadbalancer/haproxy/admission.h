// Keeps a load balancer within its limits (common/proxy_limits.h), and reports their use.
//
// Connections beyond the limit wait in the kernel's backlog, so the admin port and the health checks
// always have files left. Requests beyond the limit get 503 on a connection that stays open.
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string admissionGlobals(const HaproxyModel& model);
std::string admissionRules(const HaproxyModel& model);  // for the public frontend
std::string admissionTable();
std::string usageReportRules(const HaproxyModel& model);  // for the admin frontend

// The sticky counter that admission leaves to the rate limits.
int rateLimitCounter(const HaproxyModel& model);

}  // namespace plan
