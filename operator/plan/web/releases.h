// Events for the releases of the web tier, which the live page and `kubectl describe` show.
//
//   plan::reportRelease(app, image, state);   // after `state.settled` is known
//
// Thread safety: a pure function.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

// `templateImage`: what the Deployments ask for, which is not the spec's until its migration is done.
void reportRelease(const api::ScalableApp& app, const std::string& templateImage, TierState& out);

}  // namespace plan
