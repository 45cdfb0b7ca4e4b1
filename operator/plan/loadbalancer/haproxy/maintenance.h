// Makes the load balancers answer visitors with the maintenance page (`spec.maintenance`).
#pragma once

#include <string>

#include "api/maintenance.h"
#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// The page's file name in the directory of the configuration.
inline constexpr const char* kMaintenancePageFile = "maintenance.html";

std::string maintenancePage(const api::Maintenance& maintenance);

// Returns the public frontend's rules that send the page. They apply during maintenance, and during
// an "interruption", which is the downtime of `web.rollout: Recreate`.
std::string maintenanceRules(const HaproxyModel& model);

// These four return HAProxy configuration for an interruption, or "" unless `web.rollout` is
// `Recreate`. The readiness rule lets a load balancer become ready while there is no web pod.
std::string interruptionReadinessRule(const HaproxyModel& model, const std::string& path);
std::string interruptionUsageField(const HaproxyModel& model);
std::string interruptionBackend(const HaproxyModel& model);
std::string interruptionScript(const HaproxyModel& model);

}  // namespace plan
