// The containers that `database.backup` and `database.restore` add to the bucket's pod: a sidecar
// that backs up the files, and an init container that restores them. The backup tier schedules the
// backups and reports on them. Each function does nothing for an application without those fields.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// Adds the backup and restore containers. `pod` must already have the volume `data`. Call this
// before the user's overrides are applied.
void addFileBackup(const api::ScalableApp& app, const Observed& observed, base::Json& pod);

// Returns the spec values whose change restarts these containers, or null if the pod has neither.
base::Json fileBackupInputs(const api::ScalableApp& app);

bool fileBackupIsRunning(const Observed& observed);

// Adds the restore's progress to `out`. Call this function last, because the progress replaces the
// general message about a pod that has not started yet.
void reportFileRestore(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
