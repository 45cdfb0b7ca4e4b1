// Keeps a change that is only slow from being reported as `Stalled`. It records when each tier
// began its current step, and marks the failures that will resolve themselves.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Marks these failures as temporary: a crash while a server starts for the first time, a quota that
// a terminating pod still fills, and the failure of a server's pod that is about to be replaced.
void markTemporaryFailures(const api::ScalableApp& app, const Observed& observed,
                           std::vector<TierReport>& reports);

// Sets `stepBeganAt` of each tier that is not settled.
void recordStepStarts(const api::ScalableApp& app, const Observed& observed,
                      std::vector<TierReport>& reports);

}  // namespace plan
