// Finds a reason why more web pods would not help although requests pile up. The floor of the
// autoscaler (floor.h) does not rise while there is such a reason.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

// Returns the polls for waiting database sessions. Their responses cause no reconcile, because they
// matter only when the floor is about to rise.
std::vector<PodRequest> holdPolls(const api::ScalableApp& app, const Observed& observed);

// Returns the reason, if any. Its message has no figures, which would cause a status write at every
// reconcile.
std::optional<api::ScalingHold> scalingHold(const api::ScalableApp& app, const Observed& observed,
                                            int64_t webPods);

}  // namespace plan
