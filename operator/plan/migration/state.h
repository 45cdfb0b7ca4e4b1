// How the migration of a release does, and why it fails. Thread safety: pure functions.
#pragma once

#include "plan/tier.h"

namespace plan {

TierState migrationState(const api::ScalableApp& app, const Observed& observed);

// An unfinished migration Job, or else a pod that a deleted one left running; null if there is
// neither. No new migration starts while there is one.
const base::Json* unfinishedMigration(const Observed& observed);

}  // namespace plan
