// Combines what the database's members report about their region. Each cluster replicates from its
// counterpart in the other region, and the region has the state of its worst cluster.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "api/scalable_app.h"
#include "plan/database/contract.h"
#include "plan/types.h"

namespace plan {

// The region tag of each cluster, by number. A tag is empty if no member of the cluster reports
// one.
using RegionTags = std::map<int64_t, std::optional<contract::RegionTag>>;

// Returns the time of a tag's Unix seconds, limited to a range that can be written as text.
base::WallTime reportedTime(int64_t seconds);

RegionTags regionTags(const api::ScalableApp& app, const Observed& observed);

// Returns one tag for all clusters together, or nothing while cluster 0 does not report.
std::optional<contract::RegionTag> joinedRegionTag(const api::ScalableApp& app,
                                                   const RegionTags& tags);

// Returns `status.geo`. Fields that the tags lack keep their previous value, because a new leader
// does not know what the last one saw.
api::GeoStatus regionSummaryOf(const api::ScalableApp& app, const RegionTags& tags);

}  // namespace plan
