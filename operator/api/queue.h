// What a spec says about the application's message queue.
//
//   api::readQueue(spec, queue);         // spec.queue, with every default filled in
//
// Thread safety: plain values, pure functions.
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
    int64_t deliveryLimit = 20;             // then a message goes to the dead letters
    int64_t messageTTLSeconds = 0;          // 0: for ever
    std::optional<int64_t> maxLength = {};  // further messages are dropped; empty: no limit
    std::string brokerName = {};            // its name in RabbitMQ; empty: `name`
    bool operator==(const MessageQueue&) const = default;
};

struct Queue {
    std::string image = kRabbitmqImage;
    int64_t replicas = 3;  // or 1
    Storage storage{.sizeGiB = 5};
    Resources resources;  // of each broker; what is not given is the operator's choice
    std::vector<MessageQueue> queues;
    std::vector<NameValue> parameters;  // keys of rabbitmq.conf
    Overrides overrides;
    bool operator==(const Queue&) const = default;
};

void readQueue(Fields& spec, std::optional<Queue>& out);

}  // namespace api
