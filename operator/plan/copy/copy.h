#pragma once

#include "plan/tier.h"

namespace plan {

Tier copyTier();

}  // namespace plan
