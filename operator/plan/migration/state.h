// How the migration of a release does, and why it fails. Thread safety: pure functions.
#pragma once

#include "plan/tier.h"

namespace plan {

TierState migrationState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
