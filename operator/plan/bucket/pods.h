// The bucket's StatefulSet, which has one pod.
#pragma once

#include "base/result.h"
#include "plan/stateful/member_set.h"

namespace plan {

MemberSet bucketSet(const api::ScalableApp& app);

// Returns the StatefulSet. Fails if `bucket.overrides` cannot be applied.
base::Result<base::Json> bucketStatefulSet(const api::ScalableApp& app, const SetView& view,
                                           const Observed& observed);

}  // namespace plan
