// The restore of the bucket's files by an init container. reportFileRestore() is declared in
// backup.h.
#pragma once

#include "api/scalable_app.h"
#include "plan/stateful/member_set.h"

namespace plan {

inline constexpr const char* kRestoreContainer = "restore";
inline constexpr const char* kRestoreModule = "scalableapp.backup.files.restore";

// Returns whether the spec restores the bucket's files. A copy of an application gets no files if
// its database is streamed from the original (`copy.streamed`). It also gets none if its database
// is anonymized (`copy.mask`), because files cannot be anonymized.
bool restoresFiles(const api::ScalableApp& app);

// Returns whether the init container that restores the files is running or has succeeded.
bool restoreIsUnderWay(const SetView& view);

// Returns whether `database.restore` was removed from the spec before the files were restored. The
// bucket's pod then keeps its old template, so that the restore can finish.
bool restoreOutlivesSpec(const api::ScalableApp& app, const SetView& view);

}  // namespace plan
