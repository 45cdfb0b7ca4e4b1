// The warning that a Redis which never evicts is almost full, before it refuses writes.
//
//   plan::warnOfRedisMemory(app, set, observed, state.warnings);
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "plan/cache/sets.h"

namespace plan {

// The share of `maxmemory` in use, by the answer to kWriteCheck. It is 0 for a Redis that evicts,
// whose healthy state is to be full. Empty: the answer has no figures.
std::optional<int64_t> unevictablePercent(const PodAnswer& answer);

void warnOfRedisMemory(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                       std::vector<Warning>& out);

}  // namespace plan
