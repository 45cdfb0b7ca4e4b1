// The canary tier's part of the status, and its events.
#pragma once

#include "plan/tier.h"

namespace plan {

TierState canaryState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
