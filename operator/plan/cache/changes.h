// In which order the pods of a set change, so that it keeps its data and goes on taking writes.
//
//   CacheSet now = plan::scaleStep(set, observed);     // of three to one: two first
//   if (const auto* pod = plan::nextReplaced(now, statefulSet, observed)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include "plan/cache/sets.h"

namespace plan {

// What there can be now on the way to what is asked for.
CacheSet scaleStep(const CacheSet& asked, const Observed& observed);

// The pod that gets the present template next; null: none, or not now. `wanted`: the StatefulSet.
const base::Json* nextReplaced(const CacheSet& set, const base::Json& wanted,
                               const Observed& observed);

}  // namespace plan
