#include "plan/queue_limits.h"

#include "plan/queue/backlog.h"

namespace plan {

std::map<std::string, int64_t> queueLimits(const api::ScalableApp& app) {
    std::map<std::string, int64_t> out;
    if (app.queue) {
        for (const auto& queue : app.queue->queues) {
            out[nameInBroker(queue)] = queue.maxLength;
        }
    }
    return out;
}

}  // namespace plan
