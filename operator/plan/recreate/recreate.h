// The tier of a release with `web.rollout: Recreate`. It exists only while such a release is under way.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

Tier recreateTier();

// Amends the other tiers' reports. It adds to a release's failure whether a rollback is safe, and keeps
// the application from being Ready before the last step has ended.
void concludeRecreate(const api::ScalableApp& app, std::vector<TierReport>& reports);

}  // namespace plan
