// The HAProxy rules for GET /load (load_report.h). Requests are counted in the public frontend, so
// that a request that passes an internal hop counts only once.
#pragma once

#include <string>
#include <vector>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Returns rules for the public frontend. Place them after the rules that divert requests from the
// web pods.
std::string loadCountRule(const HaproxyModel& model);
// Returns a separate section with the stick table of the counts.
std::string loadTable();
// Returns rules for the admin frontend. `backends` names the backends with pods.
std::string loadReportRules(const HaproxyModel& model, const std::vector<std::string>& backends);

}  // namespace plan
