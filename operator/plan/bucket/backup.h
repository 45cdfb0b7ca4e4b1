// What `database.backup` and `database.restore` add to the bucket's pod: a sidecar that copies the
// files, and an init container that brings them back. The backup tier schedules the copies and
// reports on them.
//
//   plan::addFileBackup(app, observed, pod);
//
// Thread safety: pure functions. Each does nothing for an application without those fields.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// To the template, before its overrides. It needs the volume `data`.
void addFileBackup(const api::ScalableApp& app, const Observed& observed, base::Json& pod);

// What of the spec shapes those containers. Null: there are none.
base::Json fileBackupInputs(const api::ScalableApp& app);

bool fileBackupIsRunning(const Observed& observed);

// Call it last: it explains a pod that has not started yet.
void reportFileRestore(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
