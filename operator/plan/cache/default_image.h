// Whether the default image of Redis can use the members' data (stateful/data_image.h).
//
// Thread safety: pure functions.
#pragma once

#include <optional>

#include "plan/tier.h"

namespace plan {

std::optional<KeptImage> keptRedisImage(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
