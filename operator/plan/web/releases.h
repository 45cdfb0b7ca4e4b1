// Events for the releases of the web tier, which the live page and `kubectl describe` show.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// Records the release and adds its events. `out.settled` must already be set. `templateImage` is
// the Deployments' image, which differs from the spec's until the migration is done.
void reportRelease(const api::ScalableApp& app, const std::string& templateImage, TierState& out);

}  // namespace plan
