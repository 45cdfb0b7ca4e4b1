// Generates the configuration of an edge's nginx (1.22 or later), and the command that starts it.
// README.md describes the steps of a request under a cache rule.
//
// - Only standard modules are used, so any stock nginx works.
// - Several servers in one nginx are joined by Unix sockets. The public server has the cache. The
//   servers of inner.conf fetch for it and write the lifetime into the response, which is the only
//   way to limit stale-while-revalidate and stale-if-error. There is a server for each position in
//   the order of origins, and one for each origin, with its own host name, TLS and DNS lookups. A
//   cache hit passes only the public server, as does an uncached request whose only origin is the
//   web tier.
// - The epoch (epoch.h) is a file in a downward API volume, and the cache key includes the target
//   of that volume's `..data` link ($realpath_root). The kubelet swaps link and file at once, so an
//   edge serves the epoch that it reports, and a reused epoch never finds its earlier entries.
// - Only connections to a load balancer are reused, briefly and for GET and HEAD (balancers.conf).
//   Every other request gets a new connection, so a terminating web pod interrupts no request.
// - A cached response that its origin has withdrawn is overwritten, as stock nginx cannot delete
//   one.
// - Counters are files that grow by one byte for each request. A directory listing reports their
//   sizes, so no log parser or module is needed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/cdn.h"
#include "plan/common/limits.h"
#include "plan/common/proxy_limits.h"

namespace plan {

inline constexpr int64_t kEdgePort = 8080;
inline constexpr int64_t kEdgeAdminPort = 8405;
inline constexpr const char* kEdgeConfigFolder = "/etc/scalableapp/config";
inline constexpr const char* kEdgeEpochFolder = "/etc/scalableapp/epoch";
inline constexpr const char* kEdgeCacheFolder = "/var/cache/edge";

// Returns the disk space that is needed beyond the cache size: for responses in transit, and
// because nginx exceeds its limit a little before it evicts.
int64_t spareMiB(const api::Cdn& cdn);

struct NginxModel {
    std::string app;
    std::string webHost;  // the host of the origin `web`, which listens on port 80
    // the web tier's health path; if empty, any response passes
    std::string healthPath = "/healthz";
    std::vector<api::NameValue> healthHeaders = {};
    int64_t originSeconds = 60;          // the timeout for an origin's response
    int64_t idleSeconds = kIdleSeconds;  // the idle timeout of client connections
    bool requestLogs = false;
    std::string ownHealthPath = {};  // the edge's own health path on the serving port; may be empty
    bool marksSharedRequests = false;  // whether the load balancer has a canary
    bool marksPriority = false;        // whether the load balancer has `bulkhead.order: Fair`
    std::string bucketPath = {};       // the load balancer's path for the bucket; may be empty
    std::vector<std::string> publicPrefixes = {};  // the public prefixes below `bucketPath`
    api::Cdn cdn = {};
    ProxyLimits limits = edgeLimits(kDefaultProxyMiB, false);
    std::optional<int64_t> trustedProxies = {};  // the number of proxies in front; unset if unknown
    bool keepsConnections = false;               // true if the web origin is a load balancer
    bool tlsEndsInFront = false;
};

std::string nginxConfig(const NginxModel& model);

// Returns the script for `sh -c` that finds the container's DNS resolvers and CA bundle, and then
// starts nginx.
std::string nginxStart(const std::string& webHost);

// Returns the preStop script, which makes all further responses carry "Connection: close".
std::string nginxLeave(int64_t drainSeconds);

}  // namespace plan
