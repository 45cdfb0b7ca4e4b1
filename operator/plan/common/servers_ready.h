// Checks whether a migration or another task can expect the application's servers to work.
#pragma once

#include "plan/types.h"

namespace plan {

// Whether every tier with a binding serves and has everything that the spec declares. Backpressure
// counts as serving, because a release may bring the workers that end it.
bool serversAreReady(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
