// How `libpqTimeouts` counts in the id of a release.
//
// Operator 0.6 gave a release the same id with and without that field, and stored ids must not
// change. So an application keeps the plain digest for the value that it had under 0.6, and the
// other value replaces the first digit by a letter. A new application counts as having had `false`.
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

// A region that was made after 0.6 can differ from its peer in that value. So the verdicts of a region
// end with this if `true` has the plain digest there.
inline constexpr const char* kTimeoutsAreUnmarked = "*";

}  // namespace plan
