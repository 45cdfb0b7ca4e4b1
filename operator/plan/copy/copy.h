// The tier of `spec.copy`: runs the mask, releases the data to the other tiers, and removes the PVCs
// at the expiry. What the other tiers may do meanwhile is decided in common/copy_gate.h.
//
// Thread safety: pure functions.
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

// Tells the primary when the mask may run (operator/patroni/copies/mask.py).
DatabaseFeature maskFeature();

}  // namespace plan
