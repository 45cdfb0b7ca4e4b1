// What a change has achieved so far, and which of its failures pass by themselves. Both keep
// `Stalled` from a change that is only slow.
//
//   plan::excusePassingFailures(app, observed, reports);
//   plan::dateProgress(app, observed, reports);
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// A crash while a server starts for the first time, a quota that an outgoing pod still fills, and the
// failure of a server's pod that is about to be replaced.
void excusePassingFailures(const api::ScalableApp& app, const Observed& observed,
                           std::vector<TierReport>& reports);

// Sets `stepBeganAt` of each tier that is not settled.
void dateProgress(const api::ScalableApp& app, const Observed& observed,
                  std::vector<TierReport>& reports);

}  // namespace plan
