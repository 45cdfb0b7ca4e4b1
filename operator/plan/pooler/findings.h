// What pooler pods report about themselves and their clients (patroni/pooler/health.py and
// sessions.py), as warnings.
//
//   plan::addPoolerFindings(app, observed, state);   // from the answers to poolerPolls()
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> poolerPolls(const api::ScalableApp& app, const Observed& observed);

void addPoolerFindings(const api::ScalableApp& app, const Observed& observed, TierState& state);

}  // namespace plan
