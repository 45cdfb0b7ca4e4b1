// Warnings that the web tier cannot follow its load, now or at `maxReplicas`.
#pragma once

#include <cstdint>

#include "plan/tier.h"

namespace plan {

// Adds the warnings. `wanted` is the sum of the web Deployments' desired replicas.
void warnOfScaling(const api::ScalableApp& app, const Observed& observed, int64_t wanted,
                   TierState& out);

}  // namespace plan
