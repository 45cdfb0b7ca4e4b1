#pragma once

#include "plan/tier.h"

namespace plan {

Tier bucketTier();

}  // namespace plan
