// The connection limits of the brokers, and the warning when a limit is nearly reached.
#pragma once

#include <cstdint>
#include <vector>

#include "plan/tier.h"

namespace plan {

// Returns `connection_max` from `queue.parameters`, or otherwise the most connections that the
// open-file limit allows. The operator sets no lower default, because that could lock out an
// existing application's clients.
int64_t brokerConnectionLimit(const api::Queue& queue);

// Returns how many connections all brokers together take before they refuse clients or block
// publishers.
int64_t roomOfAllBrokers(const api::Queue& queue);

// Returns the highest `connection_max` at which idle connections do not exhaust a broker's memory.
int64_t safeBrokerConnections(const api::Queue& queue);

std::vector<PodRequest> brokerConnectionPolls(const api::ScalableApp& app,
                                              const Observed& observed);

void warnOfBrokerClients(const api::ScalableApp& app, const Observed& observed,
                         std::vector<Warning>& out);

}  // namespace plan
