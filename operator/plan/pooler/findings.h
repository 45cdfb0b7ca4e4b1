// What pooler pods report about themselves and their clients (patroni/pooler), and what the members
// report about pooled sessions, as warnings.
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
