// The tier `canary`: pods of a new release that a share of the visitors gets first (`web.canary`).
//
// steps.h decides, the load balancers route and count, and releases.h keeps the other tiers
// at the previous release. The Deployment of a withdrawn or suspended release stays without pods: it
// carries the record in case the status is lost, and takes the requests of the kubectl plugin.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier canaryTier();

}  // namespace plan
