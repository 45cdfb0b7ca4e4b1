// Keeps the running Redis image if the default image cannot load its data (stateful/data_image.h).
#pragma once

#include <optional>

#include "plan/tier.h"

namespace plan {

std::optional<KeptImage> keptRedisImage(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
