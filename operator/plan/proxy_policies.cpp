#include "plan/proxy_policies.h"

#include "api/condition.h"
#include "plan/cdn/cdn.h"
#include "plan/cdn/nginx.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/network_policy.h"
#include "plan/common/requeue.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/routing.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using namespace std::chrono_literals;

// Nodes and Ingress controllers hear later than the operator that the Service leads elsewhere.
constexpr auto kHeardEverywhere = 60s;

bool letsInEdgesOnly(const Json* policy) {
    return policy != nullptr && base::at(*policy, "/spec/ingress/0/from") != nullptr;
}

// From when clients come through the edges alone; empty: not in sight. It then stays so as long as
// the Service leads there, because a purge makes CDNReady False too.
std::optional<base::WallTime> edgesOnlyFrom(const ScalableApp& app, const Observed& observed) {
    if (!app.cdn || entryOf(app, observed) != kEdgeTier || !edgesServe(app, observed)) {
        return std::nullopt;
    }
    if (letsInEdgesOnly(findChild(observed, "NetworkPolicy", balancerName(app)))) {
        return observed.now;
    }
    const auto* ready = api::findCondition(app.status.conditions, "CDNReady");
    base::WallTime since;
    bool known = ready != nullptr && ready->status == api::kTrue &&
                 base::parseTime(ready->lastTransitionTime, since);
    return known ? std::optional(since + kHeardEverywhere) : std::nullopt;
}

}  // namespace

void closeBalancers(const ScalableApp& app, const Observed& observed, TierIntents& out) {
    const auto& environment = observed.environment;
    if (environment.metricsReaders.is_null()) {
        return;
    }
    std::vector<Opening> openings{
        {.ports = {kBalancerPort}},
        {.ports = {kBalancerAdminPort}, .from = operatorPods(environment.operatorNamespace)}};
    if (auto from = edgesOnlyFrom(app, observed); from > observed.now) {
        sooner(out.requeueAfter, untilAfter(*from, observed.now));
    } else if (from) {
        openings.front().from = podsWith(selectorFor(app, kEdgeTier));
    }
    // An empty list would be everybody.
    if (!environment.metricsReaders.empty()) {
        openings.push_back({.ports = {kBalancerAdminPort}, .from = environment.metricsReaders});
    }
    out.objects.push_back(openOnly(app, balancerName(app), kBalancerTier, openings));
}

void closeEdges(const ScalableApp& app, const Observed& observed, std::vector<Json>& objects) {
    const auto& environment = observed.environment;
    if (environment.metricsReaders.is_null()) {
        return;
    }
    objects.push_back(openOnly(
        app, edgeName(app, ""), kEdgeTier,
        {{.ports = {kEdgePort}},
         {.ports = {kEdgeAdminPort}, .from = operatorPods(environment.operatorNamespace)}}));
}

Json metricsReadersSeen(const std::vector<Json>& children) {
    Json out;
    for (const auto& child : children) {
        if (base::textAt(child, "/kind") != "NetworkPolicy") {
            continue;
        }
        if (tierOf(child) == kBalancerTier) {
            return base::arrayAt(child, "/spec/ingress/2/from");
        }
        if (tierOf(child) == kEdgeTier) {
            out = Json::array();
        }
    }
    return out;
}

}  // namespace plan
