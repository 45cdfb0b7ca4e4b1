// Joins what was planned for the parts of a tier, such as the clusters of a sharded database.
//
//   plan::mergeIntents(plan::clusterIntents(db, observed), out);
//
// Thread safety: pure functions.
#pragma once

#include <iterator>
#include <vector>

#include "plan/tier.h"

namespace plan {

template <class Item>
void append(std::vector<Item> from, std::vector<Item>& to) {
    to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
}

// Records that a part is left out. The first problem is the one that is reported.
void refusePart(Cause problem, TierIntents& out);

// A part that has a `problem` adds only its Secrets, and does not stop the others.
void mergeIntents(TierIntents part, TierIntents& out);

}  // namespace plan
