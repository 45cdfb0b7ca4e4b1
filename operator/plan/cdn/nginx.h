// The configuration of an edge's nginx, as text, and the command that starts it.
//
//   plan::NginxModel model{.app = "shop", .webHost = "shop-origin.ns.svc.cluster.local"};
//   std::string text = plan::nginxConfig(model);     // what `nginx -c` takes, 1.22 or later
//
// Decisions:
// - Standard modules only, so that any stock nginx does.
// - Several servers of the same nginx are joined by unix sockets. The public one has the cache. Those
//   of inner.conf fetch for it, and write the lifetime into the response, which is the only way to
//   give stale-while-revalidate and stale-if-error an end. There is one for each step of the order
//   of origins, and one for each origin, with a host name, TLS and DNS look-ups of its own. A hit
//   sees only the first, and so does an uncached request that needs no other origin than the web tier.
// - The epoch is a file of a downward API volume, and the key of the cache holds the folder that the
//   volume's `..data` link leads to ($realpath_root): the kubelet swaps link and file at once, so
//   that what an edge reports and what it gives out cannot differ, and no epoch that comes back
//   finds what was kept under it before.
// - Connections are kept only to a load balancer, briefly, and only for GET and HEAD (balancers.conf).
//   Every other request is balanced anew, and a web pod that leaves cuts nobody off.
// - README.md has the steps of a request under a cache rule.
// - A copy that its origin has withdrawn is overwritten, because stock nginx cannot delete one.
// - Counters are files that grow by a byte for each request; their sizes are the listing of a
//   folder. No parser of logs, no module.
// Thread safety: pure functions.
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

// Of the cache's disk, beyond what is kept: for answers on their way, and for nginx, which takes a
// little more than it was told before it lets go of something.
int64_t spareMiB(const api::Cdn& cdn);

struct NginxModel {
    std::string app;
    std::string webHost;                  // where the origin `web` answers, on port 80
    std::string healthPath = "/healthz";  // of the web tier; empty: any answer will do
    std::vector<api::NameValue> healthHeaders = {};
    int64_t originSeconds = 60;          // an origin's time for its answer
    int64_t idleSeconds = kIdleSeconds;  // a kept connection waits so long for its next request
    bool requestLogs = false;
    std::string ownHealthPath = {};    // that it answers itself on the serving port; empty: none
    bool marksSharedRequests = false;  // for a load balancer with a canary
    bool marksPriority = false;        // for a load balancer with `bulkhead.order: Fair`
    std::string bucketPath = {};       // where the load balancer serves the bucket; empty: nowhere
    std::vector<std::string> publicPrefixes = {};  // below `bucketPath`
    api::Cdn cdn = {};
    ProxyLimits limits = edgeLimits(kDefaultProxyMiB, false);
    std::optional<int64_t> trustedProxies = {};  // unset: what is in front is not known
    bool keepsConnections = false;               // the web origin is a load balancer
    bool tlsEndsInFront = false;
};

std::string nginxConfig(const NginxModel& model);

// For `sh -c`: what only the running container knows (its resolvers, its CA bundle), then nginx.
std::string nginxStart(const std::string& webHost);

// Before a pod ends: answers carry "Connection: close" from now on.
std::string nginxLeave(int64_t drainSeconds);

}  // namespace plan
