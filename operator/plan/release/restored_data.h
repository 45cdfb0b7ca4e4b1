// Warns if a manifest has `database.restore` together with a migration, workers or jobs. These
// start as soon as the data is restored, and can change it before anybody has checked it.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Returns the warning's text for a new application, or an empty string if no warning is needed.
std::string programsOnRestoredData(const api::ScalableApp& app);

// Adds the warning during the first release only. The plugin's `restore` command adds the
// migration, workers and jobs in a second release, which needs no warning.
void warnOfRestoredData(const api::ScalableApp& app, const Observed& observed, TierState& out);

}  // namespace plan
