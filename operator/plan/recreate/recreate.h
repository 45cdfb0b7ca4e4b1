// The tier of a release with `web.rollout: Recreate`. It exists only while one is under way.
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

Tier recreateTier();

// Needs the other tiers' reports: adds to the release's failure whether going back is safe, and keeps
// the application from being Ready before the last step has ended.
void concludeRecreate(const api::ScalableApp& app, std::vector<TierReport>& reports);

}  // namespace plan
