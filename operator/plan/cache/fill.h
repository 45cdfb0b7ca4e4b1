// The warning that a Redis without eviction is almost full, which comes before it refuses writes.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "plan/cache/sets.h"

namespace plan {

// Returns the used share of `maxmemory` from the reply to kWriteCheck, or nothing if the reply has
// no figures. The share is 0 for a Redis that evicts keys, where being full is normal.
std::optional<int64_t> unevictablePercent(const PodAnswer& answer);

void warnOfRedisMemory(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                       std::vector<Warning>& out);

}  // namespace plan
