// Keeps an edge within its limits (common/proxy_limits.h), and reports their use.
//
// A request beyond a limit gets 503 on a connection that stays open. A connection beyond the limit
// gets one response, and is then closed. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "plan/common/proxy_limits.h"

namespace plan::nginx {

// Of each of the two workers.
int64_t workerConnections(const ProxyLimits& limits, bool twoPasses);

std::string admissionMaps(const ProxyLimits& limits);
std::string usageLocations(const ProxyLimits& limits);

// Each goes beside the other `access_log` lines of its block.
std::string admitCached(const ProxyLimits& limits);
std::string admitPassed(const ProxyLimits& limits);
std::string admitRelayed(const ProxyLimits& limits);  // in the server for an origin
// The limits of `admitPassed`, for a location that inherits its counters.
std::string passedLimits(const ProxyLimits& limits);

// A regular expression for the decimal numbers above `limit`.
std::string numbersAbove(int64_t limit);

}  // namespace plan::nginx
