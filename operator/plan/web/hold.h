// Why more web pods would not help although requests pile up.
//
//   if (auto hold = plan::scalingHold(app, observed, pods)) { ... the floor does not rise ... }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/types.h"

namespace plan {

struct ScalingHold {
    std::string tier;
    std::string reason;   // CamelCase
    std::string message;  // without figures, which would cause a write at every reconcile
};

// They never cause a reconcile: their answers matter only when the floor is about to rise.
std::vector<PodRequest> holdPolls(const api::ScalableApp& app, const Observed& observed);

std::optional<ScalingHold> scalingHold(const api::ScalableApp& app, const Observed& observed,
                                       int64_t webPods);

}  // namespace plan
