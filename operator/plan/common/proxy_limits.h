// How many clients one load balancer or edge admits, derived from its memory limit.
//
//   const plan::ProxyLimits limits = plan::balancerLimits(app);
//   if (limits.memoryMiB < limits.safeMiB) { ... }
//
// A request can fill several buffers, so the limit on requests always fits the memory. The limits on
// connections and streams have a floor that holds with any memory.
// tests/bench/capacity measures the costs. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

inline constexpr int64_t kDefaultProxyMiB = 2048;
inline constexpr const char* kBalancerContainer = "haproxy";
inline constexpr const char* kEdgeContainer = "nginx";

struct ProxyLimits {
    int64_t connections = 0;  // of clients, idle or not
    int64_t streams = 0;      // WebSockets and event streams
    int64_t requests = 0;     // other requests in flight
    int64_t memoryMiB = 0;
    int64_t safeMiB = 0;  // the smallest memory limit that holds everything that it admits
};

// `twoPasses`: requests go through the proxy twice, as with a retry's backoff or several origins.
ProxyLimits balancerLimits(int64_t memoryMiB, bool twoPasses);
ProxyLimits edgeLimits(int64_t memoryMiB, bool twoPasses);

ProxyLimits balancerLimits(const api::ScalableApp& app);
ProxyLimits edgeLimits(const api::Cdn& cdn);

base::Json balancerResources(const api::ScalableApp& app);
base::Json edgeResources(const api::Cdn& cdn);

bool hasOnlyWebOrigin(const api::Cdn& cdn);

struct ProxyMemoryRisk {
    std::string what;
    std::string remedy;
};

// One for each of the two tiers that admits more than its memory holds.
std::vector<ProxyMemoryRisk> proxyMemoryRisks(const api::ScalableApp& app);

}  // namespace plan
