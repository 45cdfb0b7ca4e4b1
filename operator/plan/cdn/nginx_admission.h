// Keeps an edge within its limits (common/proxy_limits.h), and reports their use.
//
// A request beyond a limit gets 503 on a connection that stays open. A connection beyond the limit
// gets one response, and is then closed.
#pragma once

#include <cstdint>
#include <string>

#include "plan/common/proxy_limits.h"

namespace plan::nginx {

// Returns the value of `worker_connections` for each of nginx's two worker processes.
int64_t workerConnections(const ProxyLimits& limits, bool twoPasses);

std::string admissionMaps(const ProxyLimits& limits);
std::string usageLocations(const ProxyLimits& limits);

// These return the limit directives for cached, uncached and relayed requests. Place each beside
// the other `access_log` lines of its block.
std::string admitCached(const ProxyLimits& limits);
std::string admitPassed(const ProxyLimits& limits);
std::string admitRelayed(const ProxyLimits& limits);  // goes into the inner server of an origin
// Returns only the limits of admitPassed(), for a location that inherits its counters.
std::string passedLimits(const ProxyLimits& limits);

// A regular expression for the decimal numbers above `limit`.
std::string numbersAbove(int64_t limit);

}  // namespace plan::nginx
