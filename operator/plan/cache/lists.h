// The lengths of Redis lists, for workers that scale by them. Other tiers may include this header.
//
// Every ready Redis pod is polled and the highest length counts, so that neither a lost pod nor a
// lagging replica makes the backlog look too small.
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

// Returns copies of `poll` that read the lengths of the Redis lists named in `keys`. The polls go
// to the Redis for sessions if there is one, and otherwise to the cache.
std::vector<PodRequest> listPolls(const api::ScalableApp& app, const Observed& observed,
                                  PodRequest poll, const std::vector<std::string>& keys);

Lists listsIn(const PodAnswer& answer);
Lists listsOf(const Observed& observed, const std::string& poll);

}  // namespace plan
