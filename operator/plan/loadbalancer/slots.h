// How many web pods a load balancer has server slots for. Another number is another configuration,
// which replaces the balancers and ends their WebSockets, so it changes as rarely as possible.
//
// Thread safety: a pure function.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

// Turns the slots that the model's pools need into those that they get. `runningConfig`: that of the
// present balancers; empty if there are none.
void settleSlots(const std::string& runningConfig, HaproxyModel& model);

}  // namespace plan
