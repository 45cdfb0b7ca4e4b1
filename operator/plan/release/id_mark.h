// How `libpqTimeouts` counts in the id of a release.
//
// Deployments and `status.canary` store release ids, and those ids must not change. An id without a
// mark can stand for either value, because the digest omits the field. So an application keeps the
// plain digest for the value that its Deployments have with it, and the other value replaces the
// first digit by a letter. A new application has the plain digest for `false`.
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// Notes in the remembered `status.canary` which value has the plain digest. The Deployments show it.
void recoverUnmarkedValue(const Observed& observed, base::Json& record);

bool timeoutsAreUnmarked(const api::ScalableApp& app);

// `unmarked`: the value that has the plain digest.
std::string withTimeoutsMark(const api::ScalableApp& app, std::string digest, bool unmarked);

// Two regions can differ in that value, because each reads its own Deployments. So the verdicts of a
// region end with this if `true` has the plain digest there.
inline constexpr const char* kTimeoutsAreUnmarked = "*";

}  // namespace plan
