#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

std::vector<PodRequest> bucketPolls(const api::ScalableApp& app, const Observed& observed);

TierState bucketState(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
