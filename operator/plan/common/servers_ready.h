// Checks whether a migration or another task can expect the application's servers to work.
#pragma once

#include "plan/types.h"

namespace plan {

// Whether every server of the application (database, queue, ...) works and is set up as the spec
// asks. A server that refuses new work because of a backlog counts as working, because a release
// may bring the workers that clear the backlog.
bool serversAreReady(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
