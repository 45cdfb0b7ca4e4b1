// The Services and Secrets of the brokers.
#pragma once

#include <cstdint>

#include "plan/tier.h"

namespace plan {

base::Json clientService(const api::ScalableApp& app);

// Returns one broker's Service. It routes to the pod even while the pod is unready, because brokers
// have to reach each other to become ready.
base::Json brokerService(const api::ScalableApp& app, int64_t number);

// Adds the brokers' Secrets that may not exist yet.
void addBrokerSecrets(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
