// Helpers for `spec.maintenance` that several tiers use.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// The load balancer pods' annotation with the HTML that replaces the application's responses.
inline constexpr const char* kMaintenancePageAnnotation = "scalableapp.dev/maintenance.html";

// The annotation with the maintenance page that the load balancers send only while `web.rollout:
// Recreate` interrupts the application.
inline constexpr const char* kInterruptionPageAnnotation = "scalableapp.dev/interruption.html";

bool servesMaintenancePage(const base::Json& pod);
// Whether the pod serves the maintenance page now, or has a page ready for an interruption.
bool canServeMaintenancePage(const base::Json& pod);

// Returns what maintenance mode still waits for, such as "2 worker pods to stop", or "" if nothing.
std::string maintenanceWaitsFor(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
