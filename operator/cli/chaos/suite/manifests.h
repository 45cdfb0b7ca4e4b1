// Builds the ChaosExperiment or ChaosSchedule for one experiment of a chaos suite. Do not pass a
// skipped experiment, because it has no spec.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "cli/chaos/suite/derive.h"

namespace cli::suite {

base::Json experimentManifest(const api::ScalableApp& app, const Experiment& experiment);

// Returns a weekly ChaosSchedule for the experiment. Each experiment gets its own hour of the
// working week.
base::Json scheduleManifest(const api::ScalableApp& app, const Experiment& experiment);

}  // namespace cli::suite
