// The limits of an application's queues, for metrics that are compared with those of the brokers.
//
// Thread safety: pure functions.
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"

namespace plan {

// The `maxLength` of each queue, by its name in RabbitMQ. It is infinite for a queue without one,
// because alerts also use the metric to tell the queues of the spec from others.
std::map<std::string, double> queueLimits(const api::ScalableApp& app);

}  // namespace plan
