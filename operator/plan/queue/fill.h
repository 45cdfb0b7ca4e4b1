// Warns that a queue or a broker's volume is almost full, before RabbitMQ refuses or blocks
// publishers. The numbers come from the operator's polls of the queue lengths (backlog.h).
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

Digest brokerFillDigest(const api::ScalableApp& app, const Observed& observed);

void warnOfBrokerFills(const api::ScalableApp& app, const Observed& observed,
                       std::vector<Warning>& out);

}  // namespace plan
