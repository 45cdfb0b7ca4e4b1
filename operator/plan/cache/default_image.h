// Keeps Redis on its current image if a new default image could not load the stored data
// (stateful/data_image.h).
#pragma once

#include <optional>

#include "plan/tier.h"

namespace plan {

std::optional<KeptImage> keptRedisImage(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
