// The configuration of a broker, with limits in proportion to its memory.
#pragma once

#include <cstdint>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// The minimum and the advised memory. An idle broker uses about 140 MiB, and each rabbitmqctl in
// its pod 85 MiB more. Less than the advised amount works with few connections and short queues,
// and causes a warning.
inline constexpr int64_t kLeastBrokerMiB = 256;
inline constexpr int64_t kAdvisedBrokerMiB = 512;

// How long RabbitMQ 4.3 waits before it redelivers the messages that consumers on a lost broker had
// not acknowledged. Its default is 60 s.
inline constexpr int64_t kDisconnectedMilliseconds = 5000;

// Returns a broker's memory limit.
int64_t brokerMemoryMiB(const api::Resources& given);

// Returns the free disk space below which a broker blocks publishers.
int64_t brokerDiskReserveMiB(const api::Resources& given);

base::Json brokerResources(const api::Resources& given);

// Returns the content of rabbitmq.conf.
std::string brokerSettings(const api::ScalableApp& app);

// Returns the Erlang runtime's arguments. They include the settings that only some RabbitMQ
// versions know. A broker ignores an unknown setting here, but fails on one in rabbitmq.conf.
std::string erlangArguments(const api::Queue& queue);

// How long a consumer may keep a message unacknowledged, unless the queue's policy says otherwise.
int64_t consumerTimeoutMilliseconds(const api::Queue& queue);

}  // namespace plan
