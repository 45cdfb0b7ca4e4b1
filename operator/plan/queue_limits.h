// The limits of an application's queues, for metrics that are compared with those of the brokers.
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "api/scalable_app.h"

namespace plan {

// The `maxLength` of each queue, by its name in RabbitMQ.
std::map<std::string, int64_t> queueLimits(const api::ScalableApp& app);

}  // namespace plan
