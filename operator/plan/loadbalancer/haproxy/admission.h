// Keeps a load balancer within its limits (common/proxy_limits.h), and reports their use.
//
// Connections beyond the limit wait in the kernel's backlog, so the admin port and the health checks
// always have files left. Requests beyond the limit get 503 on a connection that stays open.
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string admissionGlobals(const HaproxyModel& model);
std::string admissionRules(const HaproxyModel& model);  // for the public frontend
std::string admissionTable();
std::string usageReportRules(const HaproxyModel& model);  // for the admin frontend

// An ACL that holds after `admissionRules` if they have found no sign of a stream. Empty: not every
// version of HAProxy could tell.
std::optional<std::string> admittedAsNoStream(const HaproxyModel& model);

// The sticky counter that admission leaves to the rate limits.
int rateLimitCounter(const HaproxyModel& model);

}  // namespace plan
