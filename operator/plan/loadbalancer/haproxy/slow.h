// The HAProxy rules that count the responses which start late. `GET /usage` has the counts.
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string slowResponseGlobals(const HaproxyModel& model);

// For the public frontend, after the requests that are not for web pods have left its rules.
std::string slowResponseRules(const HaproxyModel& model);

}  // namespace plan
