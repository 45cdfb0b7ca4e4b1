// The state machine of a canary test, which tries a new release on a share of the visitors.
//
//   Waiting -> Starting -> Testing -> Promoting -> Promoted     all web pods run the release
//      |          `----------`------> Withdrawing -> Withdrawn  the old release stays
//      `-> Skipped                                              the release is not tested
//
// Maintenance mode turns Starting and Testing into Suspended. Afterwards the test returns to
// Starting. A standby region tests nothing: it waits in AwaitingRegion for the primary region's
// result, and goes to Skipped or Withdrawn. Other tiers read the step from the stored status, so
// they replace no pod until the promotion has been saved there.
#pragma once

#include <chrono>

#include "plan/canary/evidence.h"
#include "plan/canary/record.h"

namespace plan {

// The load balancers stop using the canary unless its traffic share is renewed within this time.
inline constexpr std::chrono::seconds kShareLifetime{30};
inline constexpr std::chrono::seconds kShareRenewal{10};
// How long a draw (one random assignment of visitors to the releases) runs before it is judged.
inline constexpr std::chrono::seconds kShortestDraw{5};

CanaryStatus nextCanaryRecord(const api::ScalableApp& app, const Observed& observed,
                              const CanaryEvidence& seen);

}  // namespace plan
