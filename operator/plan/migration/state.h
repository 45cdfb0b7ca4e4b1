// The status of a release's migration, and the cause of its failure.
#pragma once

#include "plan/tier.h"

namespace plan {

TierState migrationState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
