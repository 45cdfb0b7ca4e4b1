// The migration: a Job that runs once before the first pod of a release. The tiers whose pods run the
// application's image wait for it (release/migrated.h).
//
// Jobs of earlier releases stay, so that a way back to one of them does not migrate again. A Job
// whose program runs is never deleted, and the next one waits for it. One that has failed or cannot
// start is replaced when its pod template changes, when somebody deletes it, or for a retry (retry.h).
// Thread safety: pure functions.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier migrationTier();

}  // namespace plan
