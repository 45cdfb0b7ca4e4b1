// The HAProxy rules that outliers.lua needs. They are all empty if outlier detection is off.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Returns lines for the section `global`. Place them before the script is loaded.
std::string outlierMode(const HaproxyModel& model);

// Returns a rule for a frontend. Place it just before the routes to the web tier's backends.
std::string outlierTrialRoute(const HaproxyModel& model);

// Returns rules for each backend of the web tier. Place them after its `http-request` rules.
std::string outlierTrialRules(const HaproxyModel& model);

// Returns the admin frontend's rule for `GET /outliers`.
std::string outlierReportRule(const HaproxyModel& model);

}  // namespace plan
