// How edges tell a load balancer with `bulkhead.order: Fair` what to serve first.
#pragma once

namespace plan {

// Edges fetch for their cache without cookies, which would rank with the crawlers. They mark health
// checks, refreshes of cached responses, and misses of visitors who did send a cookie.
inline constexpr const char* kEdgePriorityHeader = "X-Edge-First";

}  // namespace plan
