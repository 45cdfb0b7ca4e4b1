// Finds a reason why more web pods would not help although requests pile up, such as a database
// outage. The operator then does not raise the autoscaler's minimum, as it otherwise does under
// load (floor.h).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// Returns the requests that ask pods how many database sessions are waiting. The responses cause no
// reconcile, because the counts matter only when the operator is about to add web pods.
std::vector<PodRequest> holdPolls(const api::ScalableApp& app, const Observed& observed);

// Returns the reason why more web pods would not help, if there is one. Its message contains no
// measurements, because changing numbers would cause a status write at every reconcile.
std::optional<api::ScalingHold> scalingHold(const api::ScalableApp& app, const Observed& observed,
                                            int64_t webPods);

}  // namespace plan
