// The HAProxy rules that outliers.lua needs. Each is empty if outlier detection is off.
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// For the global section, before the script is loaded.
std::string outlierMode(const HaproxyModel& model);

// For a frontend, just before it chooses a backend of the web tier.
std::string outlierTrialRoute(const HaproxyModel& model);

// For each backend of the web tier, after its `http-request` rules.
std::string outlierTrialRules(const HaproxyModel& model);

// `GET /outliers` on the admin port.
std::string outlierReportRule(const HaproxyModel& model);

}  // namespace plan
