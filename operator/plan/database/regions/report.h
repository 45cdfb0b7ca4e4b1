// What the members report of their region. Each cluster of shards follows its twin in the other
// region, and the region counts as the worst of its clusters.
//
//   const auto tag = plan::joinedRegionTag(app, plan::regionTags(app, observed));
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "api/scalable_app.h"
#include "plan/database/contract.h"
#include "plan/types.h"

namespace plan {

// By cluster. Empty: no member reports.
using RegionTags = std::map<int64_t, std::optional<contract::RegionTag>>;

RegionTags regionTags(const api::ScalableApp& app, const Observed& observed);

// Empty while cluster 0 does not report.
std::optional<contract::RegionTag> joinedRegionTag(const api::ScalableApp& app,
                                                   const RegionTags& tags);

// `status.geo`. What the tags lack stays, because a new leader does not know what the last one saw.
base::Json regionSummaryOf(const api::ScalableApp& app, const RegionTags& tags);

}  // namespace plan
