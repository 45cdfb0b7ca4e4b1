// The tier of `spec.copy`. It runs the mask, releases the data to the other tiers, and removes the
// PVCs when the copy expires. common/copy_gate.h decides what the other tiers may do meanwhile.
#pragma once

#include "plan/database/bundle.h"
#include "plan/tier.h"

namespace plan {

Tier copyTier();

// Returns the database setting that tells the primary when the mask may run
// (operator/patroni/copies/mask.py).
DatabaseFeature maskFeature();

}  // namespace plan
