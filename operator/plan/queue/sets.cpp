#include "plan/queue/sets.h"

#include "plan/queue/backlog.h"

namespace plan {

using api::ScalableApp;

MemberSet brokerSet(const ScalableApp& app) {
    return {.tier = kQueueTier,
            .id = "main",
            .name = brokerName(app),
            .binding = queueServiceName(app),
            .size = app.queue->replicas,
            .storageGiB = app.queue->storage.sizeGiB,
            .storageClass = app.queue->storage.storageClassName};
}

std::string brokerAt(const ScalableApp& app, int64_t number) {
    return brokerName(app) + "-" + std::to_string(number);
}

std::string brokerName(const ScalableApp& app) {
    return app.name + "-rabbitmq";
}

std::string queueServiceName(const ScalableApp& app) {
    return app.name + "-queue";
}

std::string queueHost(const ScalableApp& app) {
    return queueServiceName(app) + "." + app.namespace_ + ".svc";
}

}  // namespace plan
