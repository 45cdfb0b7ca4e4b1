// The warnings that a queue or a broker's volume is almost full, which come before publishers are
// refused or blocked. Both use the responses to the backlog polls.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

Digest brokerFillDigest(const api::ScalableApp& app, const Observed& observed);

void warnOfBrokerFills(const api::ScalableApp& app, const Observed& observed,
                       std::vector<Warning>& out);

}  // namespace plan
