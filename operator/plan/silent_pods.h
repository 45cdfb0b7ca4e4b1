// Warns of pods that pass their readiness probe but do not answer the operator.
#pragma once

#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// `poll` is the prefix of the poll ids, which have the form "`poll`/POD". Also sets `requeueAfter`.
void warnOfSilentPods(const std::vector<const base::Json*>& readyPods, const std::string& poll,
                      const Observed& observed, TierState& state);

}  // namespace plan
