// The restore of the bucket's files by an init container. reportFileRestore() is declared in
// backup.h.
#pragma once

#include "api/scalable_app.h"
#include "plan/stateful/member_set.h"

namespace plan {

inline constexpr const char* kRestoreContainer = "restore";
inline constexpr const char* kRestoreModule = "scalableapp.backup.files.restore";

// Returns whether the spec restores the files. A masked or streamed copy of an application gets no
// files, because `copy.mask` does not cover them.
bool restoresFiles(const api::ScalableApp& app);

// Returns whether the init container is running or has succeeded.
bool restoreIsUnderWay(const SetView& view);

// Returns whether `database.restore` was removed before the files were restored. The pod then has
// to keep its template.
bool restoreOutlivesSpec(const api::ScalableApp& app, const SetView& view);

}  // namespace plan
