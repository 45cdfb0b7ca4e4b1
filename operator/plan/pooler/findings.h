// Turns into warnings what the pooler pods report about themselves and their clients
// (patroni/pooler), and what the database's members report about pooled sessions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> poolerPolls(const api::ScalableApp& app, const Observed& observed);

void addPoolerFindings(const api::ScalableApp& app, const Observed& observed, TierState& state);

}  // namespace plan
