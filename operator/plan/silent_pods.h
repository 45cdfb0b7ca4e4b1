// Warns of pods that pass their readiness probe but do not answer the operator.
#pragma once

#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// Adds a warning to `state` for each pod that has not answered the operator's periodic request
// named `poll` for 15 s. Schedules a reconcile for when the next pod would reach that limit.
void warnOfSilentPods(const std::vector<const base::Json*>& readyPods, const std::string& poll,
                      const Observed& observed, TierState& state);

}  // namespace plan
