// The load balancer's part of `spec.maintenance`: it responds to every visitor itself.
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "api/maintenance.h"

namespace plan {

// In the folder of the configuration.
inline constexpr const char* kMaintenancePageFile = "maintenance.html";

std::string maintenancePage(const api::Maintenance& maintenance);

// The first rules of the public frontend. `healthPath`: of the web pods; may be empty.
std::string maintenanceRules(int64_t retryAfterSeconds, const std::string& healthPath);

}  // namespace plan
