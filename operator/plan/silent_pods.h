// Names the pods that pass their readiness probe and do not answer the operator.
//
//   plan::warnOfSilentPods(readyPods, "queue/backlog", observed, state);
//
// Thread safety: a pure function.
#pragma once

#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

// The poll of each pod has the id "`poll`/POD". Also sets when to look again.
void warnOfSilentPods(const std::vector<const base::Json*>& readyPods, const std::string& poll,
                      const Observed& observed, TierState& state);

}  // namespace plan
