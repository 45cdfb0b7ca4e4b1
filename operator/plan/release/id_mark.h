// How `libpqTimeouts` counts in the id of a release. Deployments and `status.canary` store release ids,
// which must not change. An id without a mark can stand for either value, because the digest omits the
// field. So an application keeps the plain digest for the value that its Deployments have with that
// digest, and the other value replaces the first digit by a letter. A new application has the plain
// digest for `false`.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// Whether `true` has the plain digest in the Deployments. Plans read the result from
// CanaryStatus::timeoutsAreUnmarked.
bool deploymentsHaveUnmarkedTimeouts(const Observed& observed);

// Returns the release id for `digest`. `unmarked` is the value that has the plain digest.
std::string withTimeoutsMark(const api::ScalableApp& app, std::string digest, bool unmarked);

// The suffix of a region's verdicts if `true` has the plain digest there. Two regions can differ in
// this, because each reads its own Deployments.
inline constexpr const char* kTimeoutsAreUnmarked = "*";

}  // namespace plan
