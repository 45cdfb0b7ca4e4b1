// The HAProxy rules that count the responses which start late. `GET /usage` reports the counts.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string slowResponseGlobals(const HaproxyModel& model);

// Returns rules for the public frontend. Place them after the rules that divert requests from the
// web pods.
std::string slowResponseRules(const HaproxyModel& model);

}  // namespace plan
