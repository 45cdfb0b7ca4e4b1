// The result of the last restore rehearsal.
//
//   Json last = plan::lastRehearsal(db, observed);    // status.backup.rehearsal
//
// Thread safety: pure function.
#pragma once

#include "base/json.h"
#include "plan/database/bundle.h"
#include "plan/types.h"

namespace plan {

// From the newest finished Job, or from the status once that Job is gone. Null: none has finished.
base::Json lastRehearsal(const Cluster& db, const Observed& observed);

}  // namespace plan
