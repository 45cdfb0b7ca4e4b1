// The status of the cache tier: its pods, and the primary that they report.
#pragma once

#include "plan/tier.h"

namespace plan {

TierState cacheState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
