// The lengths of Redis lists, for workers that scale by them. This is the tier's exported header.
//
// Every ready member is polled and the highest length counts, so a lost member hides no backlog and
// a lagging replica stops no worker.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/types.h"

namespace plan {

struct Lists {
    std::optional<int64_t> length;   // the sum over all lists; empty if unknown
    std::optional<size_t> notAList;  // the index of a key that is not a list
};

// Returns the polls for the lengths of `keys`, with the id, interval and digest of `poll`. They go
// to the session store if there is one, and otherwise to the cache.
std::vector<PodRequest> listPolls(const api::ScalableApp& app, const Observed& observed,
                                  PodRequest poll, const std::vector<std::string>& keys);

Lists listsIn(const PodAnswer& answer);
Lists listsOf(const Observed& observed, const std::string& poll);

}  // namespace plan
