// The Services and Secrets of the brokers.
//
//   intents.objects.push_back(plan::clientService(app));
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>

#include "plan/tier.h"

namespace plan {

base::Json clientService(const api::ScalableApp& app);

// Includes the broker while it is not ready: brokers have to reach each other to become ready.
base::Json brokerService(const api::ScalableApp& app, int64_t number);

// Only those that may be missing.
void addBrokerSecrets(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
