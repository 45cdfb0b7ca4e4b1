// The warnings that a queue or a broker's volume is almost full, before publishers are refused or
// blocked. Both read the answers to the backlog's polls.
//
//   plan::warnOfBrokerFills(app, observed, state.warnings);
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

Digest brokerFillDigest(const api::ScalableApp& app, const Observed& observed);

void warnOfBrokerFills(const api::ScalableApp& app, const Observed& observed,
                       std::vector<Warning>& out);

}  // namespace plan
