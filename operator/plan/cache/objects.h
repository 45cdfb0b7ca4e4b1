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

// Only those that may be missing.
void addCacheSecrets(const api::ScalableApp& app, const CacheSet& set, const Observed& observed,
                     TierIntents& out);

}  // namespace plan
