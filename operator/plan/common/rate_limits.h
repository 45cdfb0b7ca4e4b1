// Finds which requests a rate limit counts, and which limits are shadowed by an earlier one.
#pragma once

#include <string>
#include <vector>

#include "api/traffic.h"

namespace plan {

// Returns the HTTP methods that the limit counts. An empty list means all methods. GET includes
// HEAD, because servers do the same work for both.
std::vector<std::string> countedMethods(const api::RateLimit& limit);

// Returns a message for each limit that never applies, or that loses some of its methods to a
// higher limit on a shorter path.
std::vector<std::string> shadowedRateLimits(const std::vector<api::RateLimit>& limits);

}  // namespace plan
