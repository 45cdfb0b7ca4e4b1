// The next step in the test of a release.
//
//   Waiting -> Starting -> Testing -> Promoting -> Promoted
//      |          `----------`------> Withdrawing -> Withdrawn
//      `-> Skipped
//
// Maintenance leads from Starting and Testing to Suspended, and its end back to Starting.
// A region that follows tests nothing: it goes from AwaitingRegion to Skipped or Withdrawn.
//
// Other tiers act on the recorded step, so a promotion is in the status before any pod is
// replaced. Thread safety: pure functions.
#pragma once

#include <chrono>

#include "plan/canary/evidence.h"
#include "plan/canary/record.h"

namespace plan {

// The balancers drop a share that the operator has not renewed for this long.
inline constexpr std::chrono::seconds kShareLifetime{30};
inline constexpr std::chrono::seconds kShareRenewal{10};
// A draw is judged from this age on.
inline constexpr std::chrono::seconds kShortestDraw{5};

CanaryRecord nextCanaryRecord(const api::ScalableApp& app, const Observed& observed,
                              const CanaryEvidence& seen);

}  // namespace plan
