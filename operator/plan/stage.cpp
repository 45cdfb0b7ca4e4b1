#include "plan/stage.h"

namespace plan {
namespace {

using api::ScalableApp;

// Pods come and go with the load, and nobody is tied to one of them.
bool isStateless(const ScalableApp& app) {
    return app.web.autoscaling && app.loadBalancer.algorithm != api::Algorithm::SourceIPHash;
}

}  // namespace

std::string stageOf(const ScalableApp& app) {
    if (app.database && app.database->sharding) {
        return "Sharded";
    }
    if (app.queue) {
        return "Queue";
    }
    if (api::activeZones(app.zones) > 1) {
        return "MultiZone";
    }
    if (isStateless(app)) {
        return "StatelessWeb";
    }
    if (app.cdn) {
        return "CDN";
    }
    if (app.cache) {
        return "Cache";
    }
    if (app.database && app.database->replicas > 0) {
        return "ReplicatedDatabase";
    }
    if (app.web.mostReplicas() > 1 || app.hasLoadBalancerTier()) {
        return "LoadBalancer";
    }
    return app.database || app.externalDatabase ? "DatabaseApart" : "SingleServer";
}

}  // namespace plan
