// How many clients a broker admits, and the warning when the brokers are nearly full.
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <vector>

#include "plan/tier.h"

namespace plan {

// `connection_max` in `queue.parameters`, or else the broker's open files. It has no default, which
// could refuse clients that an existing application depends on.
int64_t brokerConnectionLimit(const api::Queue& queue);

// The connections that they take together before they refuse clients or block publishers.
int64_t roomOfAllBrokers(const api::Queue& queue);

// The highest `connection_max` at which idle connections do not get a broker killed.
int64_t safeBrokerConnections(const api::Queue& queue);

std::vector<PodRequest> brokerConnectionPolls(const api::ScalableApp& app,
                                              const Observed& observed);

void warnOfBrokerClients(const api::ScalableApp& app, const Observed& observed,
                         std::vector<Warning>& out);

}  // namespace plan
