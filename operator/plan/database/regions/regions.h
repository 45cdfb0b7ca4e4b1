// The tier of `geo.regions`. It creates no objects. It writes into the status what the PostgreSQL
// pods report about both regions, and other tiers act on that status (common/region.h).
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kRegionsCondition = "RegionsInSync";

Tier regionsTier();

}  // namespace plan
