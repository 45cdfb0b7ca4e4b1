// The migration: a Job that runs once before the first pod of a release. The tiers whose pods run
// the application's image wait for that Job (release/migrated.h).
//
// Jobs of earlier releases stay, so that a rollback does not migrate again. A running Job is never
// deleted, and the next Job waits for it. A Job that has failed or cannot start is replaced when
// its pod template changes, when a user deletes it, or for a retry (retry.h).
#pragma once

#include "plan/tier.h"

namespace plan {

Tier migrationTier();

}  // namespace plan
