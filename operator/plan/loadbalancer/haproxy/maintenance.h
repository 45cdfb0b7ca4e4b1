// The load balancer's part of `spec.maintenance`: it responds to every visitor itself.
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/maintenance.h"
#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// In the folder of the configuration.
inline constexpr const char* kMaintenancePageFile = "maintenance.html";

std::string maintenancePage(const api::Maintenance& maintenance);

// Of the public frontend, for maintenance or for the interruptions of `web.rollout: Recreate`.
std::string maintenanceRules(const HaproxyModel& model);

// Each is empty without `Recreate`. The rule makes a balancer ready that starts in an interruption.
std::string interruptionReadinessRule(const HaproxyModel& model, const std::string& path);
std::string interruptionUsageField(const HaproxyModel& model);
std::string interruptionBackend(const HaproxyModel& model);
std::string interruptionScript(const HaproxyModel& model);

}  // namespace plan
