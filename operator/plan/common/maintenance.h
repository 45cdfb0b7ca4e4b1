// What the tiers share about `spec.maintenance`.
//
//   if (const auto waits = plan::maintenanceWaitsFor(app, observed); !waits.empty()) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// On the load balancer's pods: the HTML that they send in place of the application's responses.
inline constexpr const char* kMaintenancePageAnnotation = "scalableapp.dev/maintenance.html";

// The same HTML, which they send only while `web.rollout: Recreate` interrupts the application.
inline constexpr const char* kInterruptionPageAnnotation = "scalableapp.dev/interruption.html";

bool servesMaintenancePage(const base::Json& pod);
// Now, or when it is told of an interruption.
bool canServeMaintenancePage(const base::Json& pod);

// What still works although `maintenance.enabled` is set: "2 worker pods to stop". Empty: nothing.
std::string maintenanceWaitsFor(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
