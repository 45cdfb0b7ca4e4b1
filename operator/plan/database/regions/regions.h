// The tier of `geo.regions`. It has no objects. It publishes what the database's members report
// about both regions, and other tiers act on that status (common/region.h).
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kRegionsCondition = "RegionsInSync";

Tier regionsTier();

}  // namespace plan
