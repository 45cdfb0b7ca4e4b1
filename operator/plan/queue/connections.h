// How many clients a broker admits, and the warning when the brokers are nearly full.
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <vector>

#include "plan/tier.h"

namespace plan {

// RabbitMQ's `connection_max`: from `queue.parameters`, or else from the memory limit.
int64_t brokerConnectionLimit(const api::Queue& queue);

std::vector<PodRequest> brokerConnectionPolls(const api::ScalableApp& app,
                                              const Observed& observed);

void warnOfBrokerClients(const api::ScalableApp& app, const Observed& observed,
                         std::vector<Warning>& out);

}  // namespace plan
