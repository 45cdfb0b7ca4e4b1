// The result of the last restore rehearsal.
//
//   Json last = plan::lastRehearsal(app, observed);    // status.backup.rehearsal
//
// Thread safety: pure function.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/plan.h"

namespace plan {

// From the newest finished Job, or from the status once that Job is gone. Null: none has finished.
base::Json lastRehearsal(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
