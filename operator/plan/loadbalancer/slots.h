// Decides how many web pods a load balancer has server slots for. The number changes as rarely as
// possible, because a new configuration replaces the balancers and ends their WebSockets.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Sets each pool's number of server slots. On entry, `slots` is the number needed. If the running
// balancers have at least that many, `slots` becomes their number. Otherwise it is raised to at
// least 128 (64 for a canary). `runningConfig` is the running balancers' configuration, or "".
void settleSlots(const std::string& runningConfig, HaproxyModel& model);

}  // namespace plan
