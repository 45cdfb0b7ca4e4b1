// The HAProxy rules about the client. They find the client's address, which later rules read as
// `src`, set headers such as X-Forwarded-For, and limit each client's request rate.
#pragma once

#include <string>

#include "plan/loadbalancer/haproxy/config.h"

namespace plan {

std::string clientAddressRules(const HaproxyModel& model);

std::string rateLimitRules(const HaproxyModel& model);
std::string rateLimitTables(const api::Resilience& resilience);

}  // namespace plan
