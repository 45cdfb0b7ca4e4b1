// The result of the last restore rehearsal.
#pragma once

#include "base/json.h"
#include "plan/database/bundle.h"
#include "plan/types.h"

namespace plan {

// Returns `status.backup.rehearsal` from the newest finished Job, or from the previous status once
// that Job is gone. Returns null if no rehearsal has finished.
base::Json lastRehearsal(const Cluster& db, const Observed& observed);

}  // namespace plan
