// A derived experiment as Kubernetes objects.
//
//   auto once = suite::experimentManifest(app, experiment);    // shop-suite-web-pod
//   auto weekly = suite::scheduleManifest(app, experiment);
//
// The experiment must not be skipped. Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "cli/chaos/suite/derive.h"

namespace cli::suite {

base::Json experimentManifest(const api::ScalableApp& app, const Experiment& experiment);

// A ChaosSchedule holds one experiment, so each experiment gets its own, with its own hour of the
// working week.
base::Json scheduleManifest(const api::ScalableApp& app, const Experiment& experiment);

}  // namespace cli::suite
