// The load balancer's part of `spec.maintenance`: it responds to every visitor itself.
#pragma once

#include <string>

#include "api/maintenance.h"
#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// The page's file name in the directory of the configuration.
inline constexpr const char* kMaintenancePageFile = "maintenance.html";

std::string maintenancePage(const api::Maintenance& maintenance);

// Returns the public frontend's rules that send the page, during maintenance or an interruption by
// `web.rollout: Recreate`.
std::string maintenanceRules(const HaproxyModel& model);

// These four return an empty string without `Recreate`. The readiness rule lets a balancer become
// ready during an interruption.
std::string interruptionReadinessRule(const HaproxyModel& model, const std::string& path);
std::string interruptionUsageField(const HaproxyModel& model);
std::string interruptionBackend(const HaproxyModel& model);
std::string interruptionScript(const HaproxyModel& model);

}  // namespace plan
