// Which requests a rate limit counts, and which limits an earlier one takes requests from.
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/traffic.h"

namespace plan {

// Empty: all. GET includes HEAD, because servers do the same work for it.
std::vector<std::string> countedMethods(const api::RateLimit& limit);

// A message for each limit that never applies, or that loses some of its methods to a higher limit
// on a shorter path.
std::vector<std::string> shadowedRateLimits(const std::vector<api::RateLimit>& limits);

}  // namespace plan
