// Kubernetes Events for web releases, which `kubectl describe` and the plugin's web page show.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Records the rolled-out image in the status, and adds events. `out.settled` must already be set.
// `templateImage` is the Deployments' image, which lags the spec's until the migration is done.
void reportRelease(const api::ScalableApp& app, const std::string& templateImage, TierState& out);

}  // namespace plan
