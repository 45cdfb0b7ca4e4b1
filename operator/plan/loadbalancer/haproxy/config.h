// The configuration of the load balancer's HAProxy, as text.
//
//   plan::HaproxyModel model{.app = "shop", .pools = {{.name = "web", .service = "shop-web.ns"}}};
//   std::string text = plan::haproxyConfig(model);     // what `haproxy -f` takes, 2.6 or later
//
// Decisions:
// - One thread. The breaker's and the budget's counters live in process-wide variables, and a rule
//   that reads and then writes one is exact only where no second thread is between. Capacity comes
//   from more balancers.
// - The breaker judges finished answers in a sliding window of two halves, HAProxy's own errors (no
//   connection, timeout) included: its built-in failure counters leave those out.
// - Half-open is a round: it lets exactly the configured probes through, closes when all succeeded,
//   opens at the first failure, and starts anew when a probe never got an answer.
// - The retry budget is a bucket of tokens: each request adds its percentage, each retry takes one
//   whole; below zero nothing is retried, so that a burst is paid back. Retries wait
//   (haproxy/retry.h).
// - Pods are found by DNS, without any right in the cluster and whether the operator runs or not;
//   by TCP: of an answer that is too long for UDP HAProxy would take the part that fits, another
//   one each time. `parse-resolv-conf` knows UDP only, so a script names the servers.
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/monitoring.h"
#include "api/platform.h"
#include "api/traffic.h"
#include "plan/common/limits.h"
#include "plan/common/proxy_limits.h"
#include "plan/loadbalancer/haproxy/regions.h"

namespace plan {

inline constexpr int64_t kBalancerPort = 8080;
inline constexpr int64_t kBalancerAdminPort = 8404;
inline constexpr const char* kBalancerConfigFile = "/etc/scalableapp/haproxy.cfg";
// The configuration has room for three, which the environment names: NAMESERVER_1 to _3.
inline constexpr const char* kNoNameserver = "none";

// Pods behind one headless Service.
struct HaproxyPool {
    std::string name;  // "web", "z1": names the servers, and the backend where zones have weights
    std::string service;  // "shop-web-z1.ns"
    int64_t weight = 1;   // of the zone
    int64_t slots = 8;    // the most pods there may be
};

// The pods of a release under test, which may be checked in another way than the others.
struct HaproxyCanary {
    HaproxyPool pool;
    std::string healthPath = "/healthz";
    std::vector<api::NameValue> healthHeaders = {};
    int64_t healthPort = 0;
};

// The application's own bucket.
struct HaproxyBucket {
    std::string path;     // "/uploads"
    std::string address;  // "shop-bucket.ns.svc.cluster.local:7070"
};

// Requests that go to a worker. An empty host or path matches every one.
struct HaproxyRoute {
    std::string worker;
    std::string host;
    std::string path;
    std::string address;  // "shop-worker-chat.ns.svc.cluster.local:80"
};

struct HaproxyWarmUp {
    int64_t seconds = 0;
    int64_t podRoom = 0;  // the requests that a warm pod takes from all balancers; 0: unknown
};

struct HaproxyModel {
    std::string app;
    std::vector<HaproxyPool> pools;
    // How a pod is checked (pod/web_health.h); without a path it only has to take a connection.
    std::string healthPath = "/healthz";
    std::vector<api::NameValue> healthHeaders = {};
    int64_t healthPort = 0;  // 0: that of requests
    api::Algorithm algorithm = api::Algorithm::RoundRobin;
    int64_t balancers = 2;
    api::Resilience resilience = {};
    int64_t idleSeconds = kIdleSeconds;  // a kept connection waits so long for its next request
    bool behindEdges = false;  // a request with the edges' key names the visitor's address
    std::optional<Forwarding> forwarding = {};
    bool requestLogs = false;
    std::string ownHealthPath = {};  // that it answers itself on the serving port; empty: none
    std::optional<int64_t> maintenanceRetryAfter = {};  // set: visitors get the maintenance page
    std::optional<HaproxyCanary> canary = {};
    bool reportsLoad = false;
    std::optional<HaproxyBucket> bucket = {};
    bool outlierDetection = false;
    bool hasDatabase = false;  // of the operator, which reports full connection slots
    bool hasExternalDatabase = false;
    std::vector<HaproxyRoute> routes = {};
    int64_t memoryMiB = kDefaultProxyMiB;
    std::optional<HaproxyWarmUp> warmUp = {};
    std::string clusterDomain = api::kDefaultClusterDomain;
    std::optional<int64_t> trustedProxies = {};  // unset: what is in front is not known
    int64_t slowMilliseconds = api::Monitoring().slowMilliseconds;
    // Set: they get that page while the operator reports an interruption.
    std::optional<int64_t> interruptionRetryAfter = {};
    bool tlsEndsInFront = false;
};

std::string haproxyConfig(const HaproxyModel& model);

// For `sh -c`: what only the running container knows (its nameservers, its address families), then
// HAProxy.
std::string haproxyStart();

}  // namespace plan
