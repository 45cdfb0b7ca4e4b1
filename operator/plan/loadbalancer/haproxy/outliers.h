// The HAProxy rules for outliers.lua, which finds web pods that serve far worse than the others.
// The script tests a suspect pod by sending it randomly chosen requests, which is called a trial.
// Every function returns "" if outlier detection is off.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Returns the script's settings for the section `global`. Place them before the script is loaded.
std::string outlierMode(const HaproxyModel& model);

// Returns the frontend's route for trial requests. Place it just before the web tier's routes.
std::string outlierTrialRoute(const HaproxyModel& model);

// Returns the rules that run trials in each web backend. Place them after its `http-request` rules.
std::string outlierTrialRules(const HaproxyModel& model);

// Returns the admin frontend's rule for `GET /outliers`.
std::string outlierReportRule(const HaproxyModel& model);

}  // namespace plan
