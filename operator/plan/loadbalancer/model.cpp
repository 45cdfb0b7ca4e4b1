#include "plan/loadbalancer/model.h"

#include "plan/bucket/address.h"
#include "plan/common/limits.h"
#include "plan/common/names.h"
#include "plan/common/proxy_limits.h"
#include "plan/common/web_groups.h"
#include "plan/loadbalancer/haproxy/canary.h"
#include "plan/loadbalancer/haproxy/pods.h"
#include "plan/loadbalancer/haproxy/regions.h"
#include "plan/loadbalancer/haproxy/warm_up.h"
#include "plan/pod/web_health.h"
#include "plan/release/candidate.h"
#include "plan/routing.h"

namespace plan {
namespace {

using api::ScalableApp;

// Returns the HAProxy server slots for `most` pods plus a rollout's surge. slots.h may add more.
int64_t slotsFor(int64_t most) {
    int64_t slots = 8;
    while (slots < most + most / 4 + 1) {
        slots *= 2;
    }
    return slots;
}

HaproxyPool poolOf(const ScalableApp& app, const std::string& zone, int64_t most) {
    HaproxyPool out{.name = poolName(zone),
                    .service = webName(app, zone) + "." + app.namespace_,
                    .weight = api::kDefaultZoneWeight,
                    .slots = slotsFor(most)};
    for (const auto& one : app.zones) {
        if (one.name == zone && one.weight > 0) {
            out.weight = one.weight;
        }
    }
    return out;
}

HaproxyCanary canaryPoolOf(const ScalableApp& app) {
    auto check = healthCheckOf(app.candidate());
    return {.pool = {.name = kCanaryBackend,
                     .service = canaryName(app) + "." + app.namespace_,
                     .slots = slotsFor(app.web.mostReplicas() / 2 + 1)},
            .healthPath = std::move(check.path),
            .healthHeaders = std::move(check.headers),
            .healthPort = check.port};
}

}  // namespace

HaproxyModel balancerModel(const ScalableApp& app, const ZonesServed& served,
                           const std::vector<WorkerRoute>& routes) {
    auto check = healthCheckOf(app);
    HaproxyModel model{.app = app.name,
                       .pools = {},
                       .healthPath = check.path,
                       .healthHeaders = check.headers,
                       .healthPort = check.port,
                       .algorithm = app.loadBalancer.algorithm.value_or(api::Algorithm::RoundRobin),
                       .balancers = app.loadBalancer.replicas,
                       .resilience = app.resilience,
                       .idleSeconds = idleSeconds(app),
                       .behindEdges = app.cdn.has_value(),
                       .forwarding = forwardingOf(app),
                       .requestLogs = app.monitoring.requestLogs,
                       .ownHealthPath = app.loadBalancer.healthPath,
                       .reportsLoad = app.scalesByRequests(),
                       .outlierDetection = app.loadBalancer.outlierDetection,
                       .hasDatabase = app.database.has_value(),
                       .hasExternalDatabase = app.externalDatabase.has_value(),
                       .memoryMiB = balancerLimits(app).memoryMiB,
                       .warmUp = warmUpOf(app),
                       .clusterDomain = app.platform.domain,
                       .trustedProxies = app.loadBalancer.proxiesInFront(),
                       .slowMilliseconds = app.monitoring.slowMilliseconds,
                       .tlsEndsInFront = app.loadBalancer.tlsEndsInFront()};
    if (hasOwnBucket(app)) {
        model.bucket = HaproxyBucket{.path = app.bucket->path,
                                     .address = qualifiedHostOf(app, bucketServiceName(app)) + ":" +
                                                std::to_string(kBucketPort)};
    }
    for (const auto& route : routes) {
        model.routes.push_back({.worker = route.worker,
                                .host = route.host,
                                .path = route.path,
                                .address = qualifiedHostOf(app, workerName(app, route.worker)) +
                                           ":" + std::to_string(kPublicPort)});
    }
    if (app.maintenance.enabled) {
        model.maintenanceRetryAfter = app.maintenance.retryAfterSeconds;
    } else if (app.web.recreates || app.hold.recreateStep.has_value()) {
        model.interruptionRetryAfter = app.maintenance.retryAfterSeconds;
    }
    if (app.web.canary) {
        model.canary = canaryPoolOf(app);
    }
    for (const auto& [zone, most] : served) {
        model.pools.push_back(poolOf(app, zone, most));
    }
    return model;
}

}  // namespace plan
