// The queues' length limits, which the operator exports as a metric for alerts on queue lengths.
#pragma once

#include <map>
#include <string>

#include "api/scalable_app.h"

namespace plan {

// Returns the `maxLength` of each queue, by its name in RabbitMQ. A queue without one gets infinity
// instead of being omitted, because alerts use this metric to recognize the spec's queues.
std::map<std::string, double> queueLimits(const api::ScalableApp& app);

}  // namespace plan
