// Derives from its memory limit how many clients one load balancer or edge admits.
//
// A request can fill several buffers, so the limit on requests always fits the memory. The limits
// on connections and streams have a minimum that applies even with little memory.
// tests/bench/capacity measures the costs.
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
    int64_t connections = 0;  // client connections, idle or not
    int64_t streams = 0;      // WebSockets and event streams
    int64_t requests = 0;     // other requests in flight
    int64_t memoryMiB = 0;
    int64_t safeMiB = 0;  // the smallest memory limit that holds all admitted clients
};

// `twoPasses` is true if requests go through the proxy twice, as they do with a retry backoff or
// with several origins.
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

// Returns a risk for the load balancers and for the edges if they admit more than their memory
// holds.
std::vector<ProxyMemoryRisk> proxyMemoryRisks(const api::ScalableApp& app);

}  // namespace plan
