// The client's address, which every later rule reads as `src`, the headers that describe the client
// to the application, and the rate limits for each client.
// Thread safety: pure functions.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string clientAddressRules(const HaproxyModel& model);

std::string rateLimitRules(const HaproxyModel& model);
std::string rateLimitTables(const api::Resilience& resilience);

}  // namespace plan
