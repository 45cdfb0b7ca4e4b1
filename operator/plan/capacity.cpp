#include "plan/capacity.h"

#include <algorithm>

#include "plan/cache/clients.h"
#include "plan/common/proxy_limits.h"
#include "plan/database/bundle.h"
#include "plan/queue/connections.h"

namespace plan {
namespace {

using api::ScalableApp;

// The number of connections from each pod to one server.
struct PodConnections {
    int64_t web = 0;
    int64_t others = 0;  // for each worker or job pod
    bool isMeasured = false;
};

// The connections per pod that are assumed without a measurement. Most frameworks default to a pool
// of 5 to 10 connections, and a worker needs few at a time.
constexpr PodConnections kAssumedPool{.web = 10, .others = 2};
constexpr PodConnections kAssumedOfBroker{.web = 2, .others = 2};
// The database connections that the application's pods cannot use. PostgreSQL reserves three for
// superusers. A migration and the periodic test of the application's password need one each.
constexpr int64_t kOwnDatabaseConnections = 5;
constexpr int64_t kPodsOfADnsName = 500;

int64_t percentRoundedUp(int64_t count, int64_t percent) {
    return (count * percent + 99) / 100;
}

int64_t withRolloutSurge(int64_t pods) {
    return pods + percentRoundedUp(pods, 25);
}

int64_t podsBesideWeb(const ScalableApp& app) {
    int64_t out = std::ssize(app.jobs);
    for (const auto& worker : app.workers) {
        const int64_t most = worker.fixedReplicas().value_or(worker.scaling.maxReplicas);
        out += worker.withoutBindings ? 0 : worker.singleton ? most : withRolloutSurge(most);
    }
    return out;
}

// Returns the most web replicas that fit into `pods` together with the surge of a rollout and with
// the canary, whose pods stay while the web tier rolls out.
int64_t webPodsWithin(const ScalableApp& app, int64_t pods) {
    const int64_t percent = app.web.canary ? app.web.canary->percent : 0;
    int64_t out = std::max<int64_t>(pods * 100 / (125 + percent), 0);
    while (out > 0 && withRolloutSurge(out) + percentRoundedUp(out, percent) > pods) {
        --out;
    }
    return out;
}

// Returns the measured or the assumed connections per pod. Pools open their connections on demand,
// so a low measurement counts only if the pods were under load.
PodConnections databaseConnectionsOf(const ScalableApp& app, const api::Database& database) {
    const auto& seen = *app.status.web->scaling->connections;
    // Besides its pool for the main database, a pod keeps at least one connection to each shard.
    const int64_t shards = database.sharding ? database.sharding->logicalShards : 0;
    const int64_t assumed = kAssumedPool.web + shards;
    const bool isMeasured = seen.web >= assumed || (seen.web > 0 && seen.underLoad);
    return {.web = isMeasured ? seen.web : assumed,
            .others = std::max(seen.workers, kAssumedPool.others + shards),
            .isMeasured = isMeasured};
}

PodLimit connectionLimit(const ScalableApp& app, int64_t room, const PodConnections& each,
                         const char* what, const char* edit) {
    return {.webPods = webPodsWithin(app, (room - podsBesideWeb(app) * each.others) / each.web),
            .what = what,
            .basis = (each.isMeasured ? "with a measured " : "assuming ") +
                     std::to_string(each.web) + " for each web pod",
            .edit = edit};
}

PodLimit databaseLimit(const ScalableApp& app, const api::Database& database) {
    const auto each = databaseConnectionsOf(app, database);
    const auto& pooler = database.pooler;
    if (!pooler) {
        return connectionLimit(app, maxConnections(database) - kOwnDatabaseConnections, each,
                               "database connections", kMoreConnectionsRemedy);
    }
    // In session mode each client keeps a server connection, so the pool size is the limit.
    if (pooler->mode != api::kTransactionMode && pooler->poolSize < pooler->maxClientConnections) {
        return connectionLimit(
            app, pooler->replicas * pooler->poolSize, each, "the pooler's sessions",
            pooler->namesPoolSize
                ? "raise `database.pooler.poolSize`, or set `database.pooler.mode: Transaction`"
                : "set `database.pooler.mode: Transaction`, or raise `max_connections` in "
                  "`database.parameters`");
    }
    return connectionLimit(app, pooler->replicas * pooler->maxClientConnections, each,
                           "the pooler's clients", "raise `database.pooler.maxClientConnections`");
}

void addBalancerPodLimits(const ScalableApp& app, std::vector<PodLimit>& out) {
    int64_t total = 0;
    int64_t largest = 0;
    for (const auto& zone : app.zones) {
        total += zone.weight;
        largest = std::max(largest, zone.weight);
    }
    out.push_back({.webPods = total == 0 ? kPodsOfADnsName : kPodsOfADnsName * total / largest,
                   .what = "the " + std::to_string(kPodsOfADnsName) +
                           " pods that load balancers reliably find under one DNS name",
                   .basis = "",
                   .edit = "spread them over more `zones`, or run fewer and larger pods"});
    if (const auto& bulkhead = app.resilience.bulkhead) {
        out.push_back({.webPods = balancerLimits(app).connections * app.loadBalancer.replicas /
                                  bulkhead->maxConcurrentRequests,
                       .what = "the load balancers' connections",
                       .basis = "with every pod's bulkhead full",
                       .edit = "raise `loadBalancer.replicas`, or lower "
                               "`resilience.bulkhead.maxConcurrentRequests`"});
    }
}

}  // namespace

std::string PodLimit::problem(const ScalableApp& app) const {
    return "room for " + std::to_string(webPods) + " of " + std::to_string(app.web.mostReplicas()) +
           " web pods: " + what + (basis.empty() ? "" : ", " + basis);
}

std::vector<PodLimit> podLimitsOf(const ScalableApp& app) {
    std::vector<PodLimit> out;
    if (app.database) {
        out.push_back(databaseLimit(app, *app.database));
    }
    if (app.cache) {
        out.push_back(connectionLimit(app, redisClientRoom(app.cache->memoryMiB), kAssumedPool,
                                      "Redis's clients", "raise `cache.memoryMiB`"));
    }
    if (app.queue) {
        out.push_back(connectionLimit(
            app, roomOfAllBrokers(*app.queue), kAssumedOfBroker, "the brokers' connections",
            "raise `queue.resources.limits.memory`, and `connection_max` if it is set"));
    }
    if (app.hasLoadBalancerTier()) {
        addBalancerPodLimits(app, out);
    }
    std::ranges::stable_sort(out, {}, &PodLimit::webPods);
    return out;
}

std::optional<PodLimit> exceededPodLimit(const ScalableApp& app) {
    auto limits = podLimitsOf(app);
    if (limits.empty() || limits.front().webPods >= app.web.mostReplicas()) {
        return std::nullopt;
    }
    return std::move(limits.front());
}

}  // namespace plan
