// Keeps a load balancer within its limits (common/proxy_limits.h), and reports their use.
//
// Connections beyond the limit wait in the kernel's backlog, so the admin port and the health
// checks always have file descriptors left. Requests beyond the limit get 503 on a connection that
// stays open.
#pragma once

#include <optional>
#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string admissionGlobals(const HaproxyModel& model);
std::string admissionRules(const HaproxyModel& model);  // rules of the public frontend
std::string admissionTable();
std::string usageReportRules(const HaproxyModel& model);  // rules of the admin frontend

// Returns an ACL that is true after admissionRules() for a request that is no WebSocket or event
// stream. Returns nothing if the ACL would not work in every version of HAProxy.
std::optional<std::string> admittedAsNoStream(const HaproxyModel& model);

// Returns the sticky counter that the rate limits may use.
int rateLimitCounter(const HaproxyModel& model);

}  // namespace plan
