// Empties the cache once after each forced failover of regions, because it may have rows that the
// database has lost. A set that may hold sessions or jobs is never emptied.
//
//   auto polls = plan::flushPolls(app, set, observed);
//   plan::flushAfterForcedFailover(app, set, observed, intents);
//
// The command leaves a short-lived key with the term. Once a poll has seen that key, an annotation
// of the StatefulSet records the term. Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/cache/sets.h"

namespace plan {

// Returns no poll unless a flush is due.
std::vector<PodRequest> flushPolls(const api::ScalableApp& app, const CacheSet& set,
                                   const Observed& observed);

void flushAfterForcedFailover(const api::ScalableApp& app, const CacheSet& set,
                              const Observed& observed, TierIntents& out);

}  // namespace plan
