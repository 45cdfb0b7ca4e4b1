// The tier of `spec.copy`. It runs the mask, releases the data to the other tiers, and removes the
// PVCs when the copy expires. common/copy_gate.h decides what the other tiers may do meanwhile.
#pragma once

#include "plan/database/bundle.h"
#include "plan/tier.h"

namespace plan {

// Values of `status.copy.step` that the plugin waits for.
inline constexpr const char* kWaitingForData = "WaitingForData";
inline constexpr const char* kMaskFailed = "MaskFailed";
inline constexpr const char* kReleasing = "Releasing";
inline constexpr const char* kReleased = "Released";

Tier copyTier();

// Returns the database setting that tells the primary when the mask may run
// (operator/patroni/copies/mask.py).
DatabaseFeature maskFeature();

}  // namespace plan
