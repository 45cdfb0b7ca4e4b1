// Merges what the parts of a tier have planned, such as the clusters of a sharded database.
#pragma once

#include <iterator>
#include <vector>

#include "plan/tier.h"

namespace plan {

template <class Item>
void append(std::vector<Item> from, std::vector<Item>& to) {
    to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
}

// Records that a part of the tier cannot be built. Only the first problem is reported.
void refusePart(Cause problem, TierIntents& out);

// Adds `part` to `out`. A part with a `problem` adds only its Secrets, and does not block the
// others.
void mergeIntents(TierIntents part, TierIntents& out);

}  // namespace plan
