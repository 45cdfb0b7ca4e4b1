// How edges tell a load balancer with `bulkhead.order: Fair` what to serve first.
#pragma once

namespace plan {

// The header with which edges mark health checks and cache refreshes as urgent. These requests have
// no cookies, so the load balancer would otherwise rank them with crawlers.
inline constexpr const char* kEdgePriorityHeader = "X-Edge-First";

}  // namespace plan
