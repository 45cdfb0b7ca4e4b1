#include "cli/plan/ceilings.h"

#include <algorithm>
#include <cstdint>

#include "plan/bucket/address.h"
#include "plan/cache/clients.h"
#include "plan/common/memory_limit.h"
#include "plan/common/proxy_limits.h"
#include "plan/pod/pod_template.h"
#include "plan/pooler/capacity.h"

namespace cli {
namespace {

using Ceilings = std::vector<PassedCeiling>;

// The spec does not say how large the application's pools are. Few frameworks default to less.
constexpr int64_t kConnectionsOfAPod = 5;

int64_t webPodsOfLargestZone(const api::ScalableApp& app) {
    int64_t total = 0;
    int64_t largest = 0;
    for (const auto& zone : app.zones) {
        total += zone.weight;
        largest = std::max(largest, zone.weight);
    }
    return total == 0 ? app.web.mostReplicas() : app.web.mostReplicas() * largest / total;
}

void addBalancerCeilings(const api::ScalableApp& app, Ceilings& out) {
    constexpr int64_t kPodsOfADnsName = 500;
    if (const auto pods = webPodsOfLargestZone(app); pods > kPodsOfADnsName) {
        out.push_back(
            {"up to " + std::to_string(pods) +
                 " web pods share one DNS name, and the load balancers reliably find only " +
                 std::to_string(kPodsOfADnsName),
             "spread them over more `zones`, or run fewer and larger pods"});
    }
    const auto& bulkhead = app.resilience.bulkhead;
    const auto wanted = bulkhead ? bulkhead->maxConcurrentRequests * app.web.mostReplicas() : 0;
    const auto limits = plan::balancerLimits(app);
    if (const auto room = limits.connections * app.loadBalancer.replicas; wanted > room) {
        out.push_back({"the bulkhead admits " + std::to_string(wanted) +
                           " requests to all web pods, and the load balancers have room for " +
                           std::to_string(room) + " connections",
                       "raise `loadBalancer.replicas`, or lower "
                       "`resilience.bulkhead.maxConcurrentRequests`"});
    }
}

void addClientCeiling(const api::ScalableApp& app, const char* server, int64_t room,
                      const char* remedy, Ceilings& out) {
    if (const auto pods = app.web.mostReplicas(); pods * kConnectionsOfAPod > room) {
        out.push_back({std::string(server) + " has room for " + std::to_string(room) +
                           " clients, which is fewer than " + std::to_string(kConnectionsOfAPod) +
                           " for each of " + std::to_string(pods) + " web pods",
                       remedy});
    }
}

void addPoolerCeilings(const api::ScalableApp& app, const api::Pooler& pooler, Ceilings& out) {
    addClientCeiling(app, "the pooler", pooler.replicas * pooler.maxClientConnections,
                     "raise `database.pooler.maxClientConnections`", out);
    const auto needed = plan::poolerNeedsMiB(pooler);
    const auto memory = plan::resourcesMemoryMiB(plan::poolerResources(pooler)).value_or(needed);
    if (memory < needed) {
        out.push_back({"a pooler admits " + std::to_string(pooler.maxClientConnections) +
                           " clients, which can take more than its " + std::to_string(memory) +
                           "Mi of memory",
                       "raise `database.pooler.resources.limits.memory` to " +
                           std::to_string(needed) + "Mi, or lower `maxClientConnections`"});
    }
}

void addBucketCeiling(const api::Resources& given, Ceilings& out) {
    constexpr int64_t kNeededMiB = 2 * plan::kBucketMostRequests;
    const auto memory = plan::resourcesMemoryMiB(plan::proxyResources(given)).value_or(kNeededMiB);
    if ((given.limits.contains("memory") || given.requests.contains("memory")) &&
        memory < kNeededMiB) {
        out.push_back({"the bucket admits " + std::to_string(plan::kBucketMostRequests) +
                           " requests, which can take more than its " + std::to_string(memory) +
                           "Mi of memory",
                       "if you expect hundreds of transfers at once, raise "
                       "`bucket.resources.limits.memory` to " +
                           std::to_string(kNeededMiB) + "Mi"});
    }
}

}  // namespace

std::vector<PassedCeiling> passedCeilings(const api::ScalableApp& app) {
    Ceilings out;
    if (app.hasLoadBalancerTier()) {
        addBalancerCeilings(app, out);
    }
    if (app.database && app.database->pooler) {
        addPoolerCeilings(app, *app.database->pooler, out);
    }
    if (app.cache) {
        addClientCeiling(app, "Redis", plan::redisClientRoom(app.cache->memoryMiB),
                         "raise `cache.memoryMiB`", out);
    }
    if (app.bucket && app.bucket->isOwn()) {
        addBucketCeiling(app.bucket->resources, out);
    }
    return out;
}

}  // namespace cli
