// The rules by which a load balancer counts each request as answered, failed or a probe.
// ../README.md has the definitions and the variables, and `GET /usage` reports the counts.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string outcomeGlobals();

// Returns the rules that recognize health checks. Place them before any rule that responds.
std::string probeRules(const HaproxyModel& model);

// Returns the counting rules. Place them after slowResponseRules(), and before any rule that
// changes the status.
std::string outcomeRules(const HaproxyModel& model);

// Returns the Lua code with which a balancer checks the home page. It is appended to pods.lua.
std::string homeCheckScript();

}  // namespace plan
