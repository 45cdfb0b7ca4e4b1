// The bucket's StatefulSet of one pod.
//
// Thread safety: pure functions.
#pragma once

#include "base/result.h"
#include "plan/stateful/member_set.h"

namespace plan {

MemberSet bucketSet(const api::ScalableApp& app);

// Error: `bucket.overrides` cannot be applied.
base::Result<base::Json> bucketStatefulSet(const api::ScalableApp& app, const SetView& view,
                                           const Observed& observed);

}  // namespace plan
