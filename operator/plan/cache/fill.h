// Warns when a Redis that does not evict keys is almost full, before it starts to refuse writes.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "plan/cache/sets.h"

namespace plan {

// Returns the used percentage of `maxmemory` from the INFO output in `answer`, or nothing if the
// figures are missing. Returns 0 for a Redis that evicts keys, because being full is normal there.
std::optional<int64_t> unevictablePercent(const PodAnswer& answer);

void warnOfRedisMemory(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                       std::vector<Warning>& out);

}  // namespace plan
