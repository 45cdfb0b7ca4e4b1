// The lengths of Redis lists, for workers that scale by them. This is the tier's exported header.
//
//   auto polls = plan::listPolls(app, observed, {.id = "workers/lists/mail", .every = 2s}, keys);
//   std::optional<int64_t> backlog = plan::listsOf(observed, "workers/lists/mail").length;
//
// Every ready member is polled and the highest answer counts, so a lost member hides no backlog and
// a lagging replica stops no worker. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/types.h"

namespace plan {

struct Lists {
    std::optional<int64_t> length;   // of all lists together; empty: not known
    std::optional<size_t> notAList;  // the index of a key that has another type
};

// `poll` gives the id, the interval and the digest. The session store is polled if there is one.
std::vector<PodRequest> listPolls(const api::ScalableApp& app, const Observed& observed,
                                  PodRequest poll, const std::vector<std::string>& keys);

Lists listsIn(const PodAnswer& answer);
Lists listsOf(const Observed& observed, const std::string& poll);

}  // namespace plan
