// The tier of `geo.regions`. It has no objects: it reports what the database's members say of both
// regions, and other tiers follow that report (common/region.h).
//
//   Tier tier = plan::regionsTier();
//
// Thread safety: pure function.
#pragma once

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kRegionsCondition = "RegionsInSync";

Tier regionsTier();

}  // namespace plan
