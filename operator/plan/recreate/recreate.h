// Plans `web.rollout: Recreate`, which stops the old release before it starts the new one. It is
// modelled as a tier that exists only during such a rollout.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

Tier recreateTier();

// Amends the tiers' reports during a Recreate rollout. If the new release has failed, it adds to
// the failure's message whether a rollback is safe. It also keeps the application from being Ready
// before the rollout's last step has ended.
void concludeRecreate(const api::ScalableApp& app, std::vector<TierReport>& reports);

}  // namespace plan
