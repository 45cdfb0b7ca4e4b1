// The restore of the bucket's files, which an init container does. reportFileRestore is declared in
// backup.h, with the other hooks.
//
//   if (plan::restoresFiles(app)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"

namespace plan {

inline constexpr const char* kRestoreContainer = "restore";

// False for a copy that is masked or streamed: no mask covers the files.
bool restoresFiles(const api::ScalableApp& app);

}  // namespace plan
