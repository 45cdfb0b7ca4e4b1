// The containers that `database.backup` and `database.restore` add to the bucket's pod: a sidecar
// that backs up the files, and an init container that restores them. The backup tier schedules the
// backups and reports on them. Each function does nothing for an application without those fields.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// Adds the containers to a pod template that has the volume `data` and no overrides yet.
void addFileBackup(const api::ScalableApp& app, const Observed& observed, base::Json& pod);

// Returns the values of the spec that affect the containers, or null if there are no containers.
base::Json fileBackupInputs(const api::ScalableApp& app);

bool fileBackupIsRunning(const Observed& observed);

// Adds the restore's progress to `out`. Call this function last, because it replaces the
// explanation of a pod that has not started yet.
void reportFileRestore(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
