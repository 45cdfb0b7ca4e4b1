// The Services and Secrets of a Redis set.
//
//   plan::addCacheServices(app, set, observed, intents);
//
// Thread safety: pure functions.
#pragma once

#include "plan/cache/sets.h"

namespace plan {

void addCacheServices(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                      TierIntents& out);

// HOST:PORT of its primary.
std::string cacheAddress(const api::ScalableApp& app, const CacheSet& set);

// Only those that may be missing.
void addCacheSecrets(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                     TierIntents& out);

}  // namespace plan
