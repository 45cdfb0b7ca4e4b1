// The fields of `spec.queue`: the application's message broker and its queues.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/containers.h"
#include "api/default_images.h"
#include "api/fields.h"
#include "api/pod_fields.h"

namespace api {

// One quorum queue, with a dead-letter queue of its own.
struct MessageQueue {
    std::string name;
    int64_t deliveryLimit = 20;             // redeliveries before a message is dead-lettered
    int64_t messageTTLSeconds = 0;          // 0: no limit
    std::optional<int64_t> maxLength = {};  // further messages are dropped; empty: no limit
    std::string brokerName = {};            // the queue's name in RabbitMQ; defaults to `name`
    bool operator==(const MessageQueue&) const = default;
};

struct Queue {
    std::string image = kRabbitmqImage;
    int64_t replicas = 3;  // 1 or 3
    Storage storage{.sizeGiB = 5};
    Resources resources;  // for each broker; unset values get defaults
    std::vector<MessageQueue> queues;
    std::vector<NameValue> parameters;  // settings for rabbitmq.conf
    Overrides overrides;
    bool operator==(const Queue&) const = default;
};

void readQueue(Fields& spec, std::optional<Queue>& out);

}  // namespace api
