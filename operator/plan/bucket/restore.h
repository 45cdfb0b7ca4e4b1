// The restore of the bucket's files, which an init container does. reportFileRestore is declared in
// backup.h, with the other hooks.
//
//   if (plan::restoresFiles(app)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "plan/stateful/member_set.h"

namespace plan {

inline constexpr const char* kRestoreContainer = "restore";
inline constexpr const char* kRestoreModule = "scalableapp.backup.files.restore";

// False for a copy that is masked or streamed: no mask covers the files.
bool restoresFiles(const api::ScalableApp& app);

// The init container is running or has succeeded.
bool restoreIsUnderWay(const SetView& view);

// `database.restore` was removed before the files were back. The pod then has to keep its template.
bool restoreOutlivesSpec(const api::ScalableApp& app, const SetView& view);

}  // namespace plan
