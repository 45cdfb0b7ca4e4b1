// Reports whether `spec.maintenance` is in effect. The load balancer, the workers and the jobs each
// implement their own part of maintenance.
#pragma once

#include "plan/tier.h"

namespace plan {

Tier maintenanceTier();

}  // namespace plan
