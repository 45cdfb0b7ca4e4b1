// The messages, warnings and events about the guard of a migration.
#pragma once

#include "plan/migration/guard_record.h"
#include "plan/tier.h"

namespace plan {

// Adds to the cause of a failed Job what the guard did to it, or to an earlier attempt.
void explainByGuard(const api::ScalableApp& app, const GuardStatus& record, const base::Json& job,
                    Cause& cause);

// Adds the guard's next record, step, warnings and events to the state of the migration tier.
void reportMigrationGuard(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
