// The configuration of an edge's nginx, as text, and the command that starts it.
//
//   plan::NginxModel model{.app = "shop", .webHost = "shop-origin.ns.svc.cluster.local"};
//   std::string text = plan::nginxConfig(model);     // what `nginx -c` takes, 1.22 or later
//
// Decisions:
// - Standard modules only, so that any stock nginx does.
// - A request goes through up to four servers of the same nginx, joined by unix sockets: the public
//   one keeps answers; one for each path writes TTL and grace into the answer, which is the only
//   way to give stale-while-revalidate and stale-if-error an end; one for each step of the order of
//   origins; one for each origin, with a host name, TLS and DNS look-ups of its own. A hit sees
//   only the first, and so does an uncached request that needs no other origin than the web tier.
// - The epoch is a file of a downward API volume, and the key of the cache holds the folder that the
//   volume's `..data` link leads to ($realpath_root): the kubelet swaps link and file at once, so
//   that what an edge reports and what it gives out cannot differ, and no epoch that comes back
//   finds what was kept under it before.
// - Connections are kept only to a load balancer, briefly, and only for GET and HEAD (balancers.conf).
//   Every other request is balanced anew, and a web pod that leaves cuts nobody off.
// - README.md has the order of steps for `ttlFromOrigin`. The next two points are about `ttlSeconds`.
// - A miss is fetched once, however slow the origin: the others wait as long as it may take. nginx
//   lets them wait in vain, one after the other, where nothing is kept in the end; a rule that
//   lately had such an answer leaves a file, and its visitors wait for five seconds at most. A second
//   file marks the URL, for which nobody waits.
// - A stream or a large file is stored as the status 461 for a minute, which passes the request on.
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
    // An Ingress or Gateway controller is the client, and its headers describe the visitor.
    bool behindController = false;
    bool requestLogs = false;
    std::string ownHealthPath = {};    // that it answers itself on the serving port; empty: none
    bool marksSharedRequests = false;  // for a load balancer with a canary
    bool marksPriority = false;        // for a load balancer with `bulkhead.order: Fair`
    std::string bucketPath = {};       // where the load balancer serves the bucket; empty: nowhere
    std::vector<std::string> publicPrefixes = {};  // below `bucketPath`
    api::Cdn cdn = {};
    ProxyLimits limits = edgeLimits(kDefaultProxyMiB, false);
    std::optional<int64_t> trustedProxies = {};  // unset: one behind a controller, else none
    bool keepsConnections = false;               // the web origin is a load balancer
    bool replacesForwardedFor = false;
};

std::string nginxConfig(const NginxModel& model);

// For `sh -c`: what only the running container knows (its resolvers, its CA bundle), then nginx.
std::string nginxStart(const std::string& webHost);

// Before a pod ends: answers carry "Connection: close" from now on.
std::string nginxLeave(int64_t drainSeconds);

}  // namespace plan
