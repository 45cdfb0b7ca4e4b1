// Finds which requests a rate limit counts, and which limits are shadowed by an earlier one.
#pragma once

#include <string>
#include <vector>

#include "api/traffic.h"

namespace plan {

// Returns the HTTP methods that the limit counts. An empty list means all methods. GET includes
// HEAD, because servers do the same work for both.
std::vector<std::string> countedMethods(const api::RateLimit& limit);

// Returns a message for each limit that never applies, because earlier limits match its requests
// first. A limit is also reported if a looser one (shorter path, higher rate) takes some of its
// HTTP methods, as when 100/s for POST on "/" precedes 5/s for all methods on "/login".
std::vector<std::string> shadowedRateLimits(const std::vector<api::RateLimit>& limits);

}  // namespace plan
