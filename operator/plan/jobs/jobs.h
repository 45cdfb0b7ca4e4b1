// Jobs on a schedule: a CronJob each, with the image and the environment of the web tier.
// Thread safety: pure functions.
#pragma once

#include "plan/common/names.h"
#include "plan/tier.h"

namespace plan {

Tier jobsTier();

}  // namespace plan
