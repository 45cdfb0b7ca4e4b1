// Flushes stale keys from Redis after the primary region has changed. Each region has its own
// Redis, which misses the other region's invalidations and logouts.
//
// A Redis whose eviction policy is AllKeys* and that holds no background jobs is emptied. Any other
// Redis loses only the keys that have an expiry and are not jobs (sweep.lua).
//
// Each change of the primary region has a number, the term. A flush writes the term into a
// short-lived key. The operator reads that key as proof of the flush, and then records the term in
// an annotation of the StatefulSet.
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

// Whether every Redis has been flushed for `term` or a later term. True without `spec.cache`.
bool redisIsFlushed(const api::ScalableApp& app, const Observed& observed, int64_t term);

}  // namespace plan
