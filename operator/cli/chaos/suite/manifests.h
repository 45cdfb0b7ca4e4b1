// Converts a derived experiment to Kubernetes objects. The experiment must not be skipped.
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
