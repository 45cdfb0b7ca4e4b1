// The limits of an application's queues, for metrics that are compared with those of the brokers.
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"

namespace plan {

// Returns the `maxLength` of each queue, by its name in RabbitMQ. A queue without one has an
// infinite limit, because alerts also use the metric to tell the spec's queues from others.
std::map<std::string, double> queueLimits(const api::ScalableApp& app);

}  // namespace plan
