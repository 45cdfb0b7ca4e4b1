// The state machine for the test of a release.
//
//   Waiting -> Starting -> Testing -> Promoting -> Promoted
//      |          `----------`------> Withdrawing -> Withdrawn
//      `-> Skipped
//
// Maintenance leads from Starting and Testing to Suspended, and its end back to Starting. A standby
// region tests nothing: it goes from AwaitingRegion to Skipped or Withdrawn. Other tiers act on the
// recorded step, so a promotion is in the status before any pod is replaced.
#pragma once

#include <chrono>

#include "plan/canary/evidence.h"
#include "plan/canary/record.h"

namespace plan {

// The load balancers stop using the canary if the operator has not renewed its share for this long.
inline constexpr std::chrono::seconds kShareLifetime{30};
inline constexpr std::chrono::seconds kShareRenewal{10};
// The minimum age at which a draw (one random assignment of visitors) is judged.
inline constexpr std::chrono::seconds kShortestDraw{5};

CanaryStatus nextCanaryRecord(const api::ScalableApp& app, const Observed& observed,
                              const CanaryEvidence& seen);

}  // namespace plan
