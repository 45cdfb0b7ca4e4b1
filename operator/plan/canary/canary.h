// The canary tier: pods of a new release that first serve only a share of the visitors
// (`web.canary`).
//
// steps.h decides, the load balancers route and count, and releases.h keeps the other tiers at the
// previous release. The Deployment of a withdrawn or suspended release stays without pods: it
// stores the record in case the status is lost, and receives the requests of the kubectl plugin.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier canaryTier();

}  // namespace plan
