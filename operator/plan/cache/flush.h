// Removes stale keys from Redis after the primary region has changed. Each region has its own
// Redis, which misses the other region's invalidations and logouts.
//
// A cache that may evict any key is emptied. Any other set loses its keys with an expiry, except
// for jobs (sweep.lua). The command leaves a short-lived key with the term, which numbers the
// change. Once a poll has seen that key, an annotation of the StatefulSet records the term.
#pragma once

#include <cstdint>
#include <vector>

#include "plan/tier.h"

namespace plan {

struct CacheSet;

// Returns the poll that checks whether the flush has happened. Returns none unless a flush is due.
std::vector<PodRequest> flushPolls(const api::ScalableApp& app, const CacheSet& set,
                                   const Observed& observed);

void flushForRegion(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                    TierIntents& out);

// Whether every set has been flushed in that term or a later one. True without `cache`.
bool redisIsFlushed(const api::ScalableApp& app, const Observed& observed, int64_t term);

}  // namespace plan
