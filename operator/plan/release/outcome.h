// Decides the outcome of the spec's release, for its entry in `status.web.releases`.
#pragma once

#include <vector>

#include "plan/release/releases.h"
#include "plan/tier.h"

namespace plan {

// Returns the release's status entry, with only `outcome`, `migration`, `heldBy` and `cause` set.
// `reports` are the tiers' reports in the present plan.
api::ReleaseEntry outcomeOf(const Releases& releases, const Observed& observed,
                            const std::vector<TierReport>& reports);

}  // namespace plan
