// The HAProxy rules for GET /load, which reports the requests in progress (load_report.h). Requests
// are counted in the public frontend, so each counts once even if HAProxy proxies it to itself.
#pragma once

#include <string>
#include <vector>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Returns the public frontend's rules that count requests. Place them after the rules that send
// requests elsewhere than to the web pods, such as to workers.
std::string loadCountRule(const HaproxyModel& model);
// Returns a separate section with the stick table of the counts.
std::string loadTable();
// Returns the admin frontend's rules that answer GET /load. It sums the queues of `backends`.
std::string loadReportRules(const HaproxyModel& model, const std::vector<std::string>& backends);

}  // namespace plan
