// Reports whether `spec.maintenance` is in force. The load balancer, the workers and the jobs each
// do their own part of it.
//
// Thread safety: pure functions.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier maintenanceTier();

}  // namespace plan
