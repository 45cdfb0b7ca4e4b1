// The Services and Secrets of a Redis set.
#pragma once

#include "plan/cache/sets.h"

namespace plan {

void addCacheServices(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                      TierIntents& out);

// Returns HOST:PORT of the set's primary.
std::string cacheAddress(const api::ScalableApp& app, const CacheSet& set);

// Adds the set's Secrets that may not exist yet.
void addCacheSecrets(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                     TierIntents& out);

}  // namespace plan
