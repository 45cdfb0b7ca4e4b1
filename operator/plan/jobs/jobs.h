// The tier of scheduled jobs: one CronJob for each, with the image and environment of the web tier.
#pragma once

#include "plan/common/names.h"
#include "plan/tier.h"

namespace plan {

Tier jobsTier();

}  // namespace plan
