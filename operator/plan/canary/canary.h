// The canary tier: pods of a new release that first serve only a share of the visitors
// (`web.canary`).
//
// steps.h decides each step of this test. The load balancers route and count the visitors, and
// releases.h keeps the other tiers at the previous release. If the test is withdrawn or suspended,
// the canary Deployment is kept with no pods. The kubectl plugin writes the user's request
// (promote, abort or retry) to an annotation of that Deployment. Another annotation holds a copy of
// `status.canary`, in case the status is lost.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier canaryTier();

}  // namespace plan
