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

// How long RabbitMQ 4.3 keeps messages for the consumers of a lost broker; its default is 60 s.
inline constexpr int64_t kDisconnectedMilliseconds = 5000;

// Returns a broker's memory limit.
int64_t brokerMemoryMiB(const api::Resources& given);

// Returns the free disk space below which a broker blocks publishers.
int64_t brokerDiskReserveMiB(const api::Resources& given);

base::Json brokerResources(const api::Resources& given);

// Returns the content of rabbitmq.conf.
std::string brokerSettings(const api::ScalableApp& app);

// Returns the settings of the Erlang runtime, and those that rabbitmq.conf lacks in some supported
// release. A broker ignores an unknown setting here, whereas an unknown key in the file stops it.
std::string erlangArguments(const api::Queue& queue);

// How long a consumer may keep a message unacknowledged, unless the queue's policy says otherwise.
int64_t consumerTimeoutMilliseconds(const api::Queue& queue);

}  // namespace plan
