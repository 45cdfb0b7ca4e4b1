// The HAProxy rules that count responses whose headers come late. `GET /usage` reports the counts.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string slowResponseGlobals(const HaproxyModel& model);

// Returns rules for the public frontend. Place them after the rules that send requests elsewhere,
// such as to the bucket, so that only requests for the web pods are counted.
std::string slowResponseRules(const HaproxyModel& model);

}  // namespace plan
