// The result of the last restore rehearsal.
#pragma once

#include "api/status/backup.h"
#include "plan/database/bundle.h"
#include "plan/types.h"

namespace plan {

// Returns `status.backup.rehearsal` from the newest finished Job, or from the previous status once
// that Job is gone. The result is absent if no rehearsal has finished.
api::Part<api::RehearsalStatus> lastRehearsal(const Cluster& db, const Observed& observed);

}  // namespace plan
