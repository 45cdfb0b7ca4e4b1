// Warnings that the web tier cannot follow its load, now or at `maxReplicas`.
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>

#include "plan/tier.h"

namespace plan {

// `wanted`: the pods that the Deployments ask for.
void warnOfScaling(const api::ScalableApp& app, const Observed& observed, int64_t wanted,
                   TierState& out);

}  // namespace plan
