// A `database.restore` that was written into a complete manifest. Its migration, workers and jobs
// start as soon as the data is back, before anybody has checked it.
//
//   if (const auto text = plan::programsOnRestoredData(app); !text.empty()) { ... warn ... }
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// The text of the warning; empty if there is none. It is meant for a new application.
std::string programsOnRestoredData(const api::ScalableApp& app);

// Only for the first release: the steps of `restore` add the programs in a second one.
void warnOfRestoredData(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
