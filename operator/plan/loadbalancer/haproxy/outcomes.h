// The rules by which a load balancer counts each request as answered, failed, or a probe of ours.
// README.md of the folder above has the definition, and `GET /usage` reports the counts.
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string outcomeGlobals();

// Before any rule that responds.
std::string probeRules(const HaproxyModel& model);

// After slowResponseRules(), and before a rule that changes the status.
std::string outcomeRules(const HaproxyModel& model);

// Continues pods.lua.
std::string homeCheckScript();

}  // namespace plan
