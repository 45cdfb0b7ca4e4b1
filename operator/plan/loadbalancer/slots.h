// Decides how many web pods a load balancer has server slots for. The number changes as rarely as
// possible, because a new configuration replaces the balancers and ends their WebSockets.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Raises each pool's slots from the number that it needs to the number that it gets.
// `runningConfig` is the configuration of the existing balancers, and is empty if there are none.
void settleSlots(const std::string& runningConfig, HaproxyModel& model);

}  // namespace plan
