// The HAProxy rules behind GET /load (load_report.h).
//
// Requests are counted in the public frontend, so that one that passes a hop counts once.
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// For the public frontend, after the rules that send a request elsewhere than to web pods.
std::string loadCountRule(const HaproxyModel& model);
// A section of its own.
std::string loadTable();
// For the admin frontend. `backends`: those with pods.
std::string loadReportRules(const HaproxyModel& model, const std::vector<std::string>& backends);

}  // namespace plan
