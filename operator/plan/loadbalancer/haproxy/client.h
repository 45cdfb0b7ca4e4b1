// The HAProxy rules for the client's address, which every later rule reads as `src`, for the
// headers that describe the client to the application, and for the rate limits of each client.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string clientAddressRules(const HaproxyModel& model);

std::string rateLimitRules(const HaproxyModel& model);
std::string rateLimitTables(const api::Resilience& resilience);

}  // namespace plan
