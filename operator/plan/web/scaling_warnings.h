// Warns if the web tier cannot scale up as far as its load needs, or as far as `maxReplicas`.
#pragma once

#include <cstdint>

#include "plan/tier.h"

namespace plan {

// `wanted` is the sum of the web Deployments' desired replicas.
void warnOfScaling(const api::ScalableApp& app, const Observed& observed, int64_t wanted,
                   TierState& out);

}  // namespace plan
