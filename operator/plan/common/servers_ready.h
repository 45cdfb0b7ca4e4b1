// Whether a task of the application can expect its servers to work.
//
// Thread safety: pure function.
#pragma once

#include "plan/types.h"

namespace plan {

// Every tier with a binding serves, and has all that the spec declares. Backpressure counts as
// serving: a release may bring the workers that end it.
bool serversAreReady(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
