#include "plan/queue_limits.h"

#include <limits>

#include "plan/queue/backlog.h"

namespace plan {

std::map<std::string, double> queueLimits(const api::ScalableApp& app) {
    std::map<std::string, double> out;
    if (app.queue) {
        for (const auto& queue : app.queue->queues) {
            out[nameInBroker(queue)] = queue.maxLength ? static_cast<double>(*queue.maxLength)
                                                       : std::numeric_limits<double>::infinity();
        }
    }
    return out;
}

}  // namespace plan
