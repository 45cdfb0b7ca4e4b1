// What a broker is configured with, in proportion to its memory.
//
//   base::Json resources = plan::brokerResources(app.queue->resources);
//   std::string text = plan::brokerSettings(app);     // in the format of rabbitmq.conf
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// An idle broker uses about 140 MiB, and each rabbitmqctl in its pod 85 MiB more. Less than the
// advised amount works with few connections and short queues, and the status warns about it.
inline constexpr int64_t kLeastBrokerMiB = 256;
inline constexpr int64_t kAdvisedBrokerMiB = 512;

// How long RabbitMQ 4.3 keeps messages for the consumers of a lost broker; its default is 60 s.
inline constexpr int64_t kDisconnectedMilliseconds = 5000;

// The limit of a broker's memory.
int64_t brokerMemoryMiB(const api::Resources& given);

// A broker blocks publishers when less than this is free on its volume.
int64_t brokerDiskReserveMiB(const api::Resources& given);

base::Json brokerResources(const api::Resources& given);

std::string brokerSettings(const api::ScalableApp& app);

// Settings of the Erlang runtime, and those that rabbitmq.conf lacks in some supported release. A
// broker ignores an unknown setting here, whereas an unknown key in the file stops it.
std::string erlangArguments(const api::Queue& queue);

// How long a consumer may keep a message unacknowledged, unless the queue's policy says otherwise.
int64_t consumerTimeoutMilliseconds(const api::Queue& queue);

}  // namespace plan
