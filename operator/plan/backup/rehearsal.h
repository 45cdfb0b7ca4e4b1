// Reports the result of the last rehearsal, a Job that tests the newest backup by restoring it.
#pragma once

#include "api/status/backup.h"
#include "plan/database/bundle.h"
#include "plan/types.h"

namespace plan {

// Returns `status.backup.rehearsal` from the newest finished Job, or from the previous status once
// that Job is gone. The result is absent if no rehearsal has finished.
api::Part<api::RehearsalStatus> lastRehearsal(const Cluster& db, const Observed& observed);

}  // namespace plan
