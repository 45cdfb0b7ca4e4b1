// Enforces an edge's limits on clients (common/proxy_limits.h), and reports how full the edge is.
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

// These return the directives that limit cached requests, uncached requests, and requests that
// nginx proxies to itself. Each includes an `access_log` line that counts refusals, so place it
// beside the other `access_log` lines of its block.
std::string admitCached(const ProxyLimits& limits);
std::string admitPassed(const ProxyLimits& limits);
std::string admitRelayed(const ProxyLimits& limits);  // for an origin's server block
// Like admitPassed(), but without the `access_log` line, for a location that inherits that line.
std::string passedLimits(const ProxyLimits& limits);

// A regular expression for the decimal numbers above `limit`.
std::string numbersAbove(int64_t limit);

}  // namespace plan::nginx
