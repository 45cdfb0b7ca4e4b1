// The Services and Secrets of one Redis set: the one for cached data, or the one for sessions.
#pragma once

#include "plan/cache/sets.h"

namespace plan {

void addCacheServices(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                      TierIntents& out);

// Returns HOST:PORT of the set's primary.
std::string cacheAddress(const api::ScalableApp& app, const CacheSet& set);

// Adds the set's Secrets to `out`, except those that are known to exist.
void addCacheSecrets(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                     TierIntents& out);

}  // namespace plan
