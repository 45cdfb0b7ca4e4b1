// Warns of a `database.restore` in a complete manifest. The migration, workers and jobs then start as
// soon as the data is restored, before anybody has checked the data.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Returns the warning's text for a new application, or an empty string if no warning is needed.
std::string programsOnRestoredData(const api::ScalableApp& app);

// Warns only during the first release, because `restore` adds the programs in a second one.
void warnOfRestoredData(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
