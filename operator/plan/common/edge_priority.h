// How edges tell a load balancer with `bulkhead.order: Fair` what to serve first.
#pragma once

namespace plan {

// Edges fetch for their cache without cookies, which would rank with the crawlers. They mark health
// checks and refreshes of cached responses.
inline constexpr const char* kEdgePriorityHeader = "X-Edge-First";

}  // namespace plan
