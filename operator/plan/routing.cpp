#include "plan/routing.h"

#include <algorithm>
#include <string_view>

#include "api/labels.h"
#include "plan/adoption.h"
#include "plan/cdn/cdn.h"
#include "plan/common/children.h"
#include "plan/common/edge_key.h"
#include "plan/common/names.h"
#include "plan/common/rollout.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/pod/web_pods.h"
#include "plan/tier.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

std::string entryAt(const Observed& observed, const std::string& name) {
    const auto* service = findChild(observed, "Service", name);
    const auto* selector = service == nullptr ? nullptr : base::at(*service, "/spec/selector");
    return selector == nullptr ? "" : selector->value(api::kTierLabel, "");
}

const Tier& tierCalled(std::string_view name) {
    return *std::find_if(tiers().begin(), tiers().end(),
                         [&](const Tier& tier) { return tier.name == name; });
}

// A load balancer without the edges' key takes all visitors of an edge for one client.
bool balancersKnowEdges(const Observed& observed) {
    const auto balancers = readyPodsOf(childrenOf(observed, kBalancerTier));
    return std::ranges::all_of(balancers, [](const Json* pod) {
        return haveEdgeKey(base::arrayAt(*pod, "/spec/containers"));
    });
}

// A tier that has requests through either Service keeps them when edges come or go, even while it is
// rolled out for that change. Otherwise they would pass its limits and its maintenance page.
bool takesRequests(const Tier& tier, const ScalableApp& app, const Observed& observed) {
    const bool isBalancer = tier.name == std::string_view(kBalancerTier);
    if (leadsTo(app, observed, tier.name)) {
        return (isBalancer && app.maintenance.enabled) || tier.proxy->serves(app, observed);
    }
    return tier.proxy->rolledOut(app, observed) &&
           (isBalancer || !leadsTo(app, observed, kBalancerTier) || balancersKnowEdges(observed));
}

// A Service leads to the first tier from `outermost` inwards that can take its requests.
const char* nextEntry(const ScalableApp& app, const Observed& observed, const char* outermost) {
    const Tier* tier = &tierCalled(outermost);
    for (; tier->proxy; tier = &tierCalled(tier->proxy->behind)) {
        if (tier->wanted(app) && (observed.assumeServing || takesRequests(*tier, app, observed))) {
            break;
        }
    }
    return tier->name;
}

// Whether who asks decides about who answers.
bool goesByAddress(const ScalableApp& app, const std::string& entry) {
    return app.loadBalancer.algorithm == api::Algorithm::SourceIPHash && entry != kWebTier;
}

// Whether only nodes with a pod of `entry` accept external requests. Other nodes would pass them on
// under their own address. Web pods are exempt, because they drain faster than a platform notices.
bool keepsAddresses(const ScalableApp& app, const Observed& observed, const std::string& entry) {
    const bool ranksByAddress = app.resilience.bulkhead && app.resilience.bulkhead->fair;
    if (ranksByAddress || !app.resilience.rateLimits.empty() || goesByAddress(app, entry)) {
        return true;
    }
    // A Service that already leads to proxies keeps its policy. A change drops connections until the
    // platform's health checks follow, and some platforms have no such checks.
    const auto* present = findChild(observed, "Service", app.name);
    const bool staysClusterWide =
        present != nullptr && base::textAt(*present, "/spec/type") == "LoadBalancer" &&
        base::textAt(*present, "/spec/externalTrafficPolicy") != "Local" &&
        entryAt(observed, app.name) != kWebTier;
    return entry != kWebTier && !staysClusterWide;
}

Json serviceTo(const ScalableApp& app, const std::string& name, const char* tier,
               const char* entry) {
    Json out = childOf(app, "v1", "Service", name, tier);
    out["spec"] = {{"type", "ClusterIP"},
                   {"selector", selectorFor(app, entry)},
                   {"ports", Json::array({{{"name", kWebPort},
                                           {"port", kPublicPort},
                                           {"targetPort", kWebPort},
                                           {"protocol", "TCP"}}})}};
    bool zoned = entry == std::string(kWebTier) || entry == std::string(kEdgeTier);
    if (zoned && !app.zones.empty()) {
        // Its successor PreferSameZone is not known before Kubernetes 1.34; this one is kept by
        // every version from the oldest that is supported on: an older one drops it in silence.
        out["spec"]["trafficDistribution"] = "PreferClose";
    }
    // Before HAProxy 3.0 each balancer has its own ring, so a client has to keep its balancer.
    if (goesByAddress(app, entry)) {
        out["spec"]["sessionAffinity"] = "ClientIP";
    }
    return out;
}

}  // namespace

std::string entryOf(const ScalableApp& app, const Observed& observed) {
    return entryAt(observed, app.name);
}

std::string innerEntryOf(const ScalableApp& app, const Observed& observed) {
    auto entry = entryOf(app, observed);
    return entry == kEdgeTier ? entryAt(observed, originName(app)) : entry;
}

bool leadsTo(const ScalableApp& app, const Observed& observed, const std::string& tier) {
    return entryOf(app, observed) == tier || entryAt(observed, originName(app)) == tier;
}

bool concernsGateway(const ScalableApp& app) {
    return app.loadBalancer.exposure == api::Exposure::Gateway ||
           app.status.exposure->type == api::EntryPointType::Gateway;
}

const std::string& tlsSecretOf(const ScalableApp& app) {
    return app.loadBalancer.tlsSecretName;
}

void annotateExposure(const ScalableApp& app, Json& object) {
    for (const auto& annotation : app.loadBalancer.annotations) {
        object["metadata"]["annotations"][annotation.name] = annotation.value;
    }
}

Json publicService(const ScalableApp& app, const Observed& observed) {
    const char* entry = nextEntry(app, observed, kEdgeTier);
    Json out = serviceTo(app, app.name, kWebTier, entry);
    if (app.loadBalancer.exposure == api::Exposure::LoadBalancer) {
        out["spec"]["type"] = "LoadBalancer";
        if (keepsAddresses(app, observed, entry)) {
            out["spec"]["externalTrafficPolicy"] = "Local";
        }
    }
    if (app.loadBalancer.exposure == api::Exposure::LoadBalancer ||
        app.loadBalancer.exposure == api::Exposure::ClusterIP) {
        annotateExposure(app, out);
    }
    if (app.loadBalancer.nodePort) {
        out["spec"]["type"] = "NodePort";
    }
    for (const auto& annotation : app.loadBalancer.serviceAnnotations) {
        out["metadata"]["annotations"][annotation.name] = annotation.value;
    }
    if (const auto* had = givenChild(app, observed, "Service")) {
        keepForClients(app, *had, out);
    }
    return out;
}

Json originService(const ScalableApp& app, const Observed& observed) {
    const char* entry = nextEntry(app, observed, tierCalled(kEdgeTier).proxy->behind);
    Json out = serviceTo(app, originName(app), kEdgeTier, entry);
    out["spec"]["selector"] = distinctSelector(selectorFor(app, entry), SelectorMark::Component);
    return out;
}

std::optional<base::WallTime> webTrafficEndsAt(const ScalableApp& app, const Observed& observed) {
    return balancersDrainUntil(app, observed);
}

bool balancersAreReplaced(const ScalableApp& app, const Observed& observed) {
    return webTrafficEndsAt(app, observed) ||
           (app.hasLoadBalancerTier() && balancersRollOut(app, observed));
}

bool mayLeave(const ScalableApp& app, const Observed& observed, const Handover& handover) {
    if (!handover.covered || webTrafficEndsAt(app, observed)) {
        return false;
    }
    if (!leadsTo(app, observed, kBalancerTier)) {
        return true;
    }
    return app.hasLoadBalancerTier() && balancerCurrent(app, observed);
}

}  // namespace plan
