#include "plan/common/proxy_limits.h"

#include <algorithm>

#include "plan/common/memory_limit.h"
#include "plan/pod/pod_template.h"

namespace plan {
namespace {

// A proxy's default limits on connections, streams (such as WebSockets) and requests, and the
// memory that each can take. A request takes more if the proxy relays it to itself (`twoPasses`): a
// slow client then also fills the Unix socket between the two passes, which holds 230 KiB.
struct ProxyBudget {
    int64_t baseMiB = 0;
    int64_t connections = 0;
    int64_t connectionKiB = 0;
    int64_t streams = 0;
    int64_t streamKiB = 0;
    int64_t requests = 0;
    int64_t requestKiB = 0;
};

ProxyLimits limitsWithin(int64_t memoryMiB, const ProxyBudget& budget) {
    constexpr int64_t kFewestRequests = 100;
    // The limits grow with the memory by at most this factor. Beyond it, a proxy runs out of CPU
    // and ports before memory, and nginx accepts no limit above 65,535.
    constexpr int64_t kLargestScale = 6;
    constexpr int64_t kStepMiB = 64;
    const int64_t neededKiB = budget.connections * budget.connectionKiB +
                              budget.streams * budget.streamKiB +
                              budget.requests * budget.requestKiB;
    const int64_t freeKiB = (memoryMiB - budget.baseMiB) * 1024;
    const auto scaled = [&](int64_t usual) {
        return usual * std::clamp(freeKiB, neededKiB, kLargestScale * neededKiB) / neededKiB;
    };
    return {.connections = scaled(budget.connections),
            .streams = scaled(budget.streams),
            .requests = std::clamp(freeKiB * 9 / 10 / budget.requestKiB, kFewestRequests,
                                   scaled(budget.requests)),
            .memoryMiB = memoryMiB,
            .safeMiB = (budget.baseMiB + neededKiB / 1024 + kStepMiB) / kStepMiB * kStepMiB};
}

base::Json withDefaultProxyMemory(const api::Resources& given, int64_t defaultMiB) {
    auto out = proxyResources(given);
    if (!given.limits.contains("memory") && resourcesMemoryMiB(out).value_or(0) < defaultMiB) {
        out["limits"]["memory"] = std::to_string(defaultMiB / 1024) + "Gi";
    }
    return out;
}

int64_t patchedProxyMiB(const base::Json& resources, const api::Overrides& overrides,
                        const char* container) {
    const int64_t given = resourcesMemoryMiB(resources).value_or(kDefaultProxyMiB);
    if (overrides.podTemplatePatch.empty()) {
        return given;
    }
    base::Json outline;
    outline["metadata"]["labels"] = base::Json::object();
    outline["spec"]["containers"].push_back({{"name", container}, {"resources", resources}});
    const auto pod = withOverrides(outline, overrides, base::Json::object());
    return containerMemoryMiB(pod ? *pod : outline, container).value_or(given);
}

bool retriesWithBackoff(const api::ScalableApp& app) {
    return app.resilience.retry && app.resilience.retry->baseMilliseconds > 0;
}

}  // namespace

ProxyLimits balancerLimits(int64_t memoryMiB, bool twoPasses) {
    const int64_t connections = twoPasses ? 9'900 : 20'000;
    return limitsWithin(memoryMiB, {.baseMiB = 24,
                                    .connections = connections,
                                    .connectionKiB = 3,
                                    .streams = connections,
                                    .streamKiB = twoPasses ? 26 : 13,
                                    .requests = 9'000,
                                    .requestKiB = twoPasses ? 400 : 108});
}

ProxyLimits edgeLimits(int64_t memoryMiB, bool twoPasses) {
    return limitsWithin(memoryMiB, {.baseMiB = 32,
                                    .connections = 32'768,
                                    .connectionKiB = 2,
                                    .streams = 8'192,
                                    .streamKiB = twoPasses ? 200 : 100,
                                    .requests = 10'000,
                                    .requestKiB = 116});
}

ProxyLimits balancerLimits(const api::ScalableApp& app) {
    return balancerLimits(
        patchedProxyMiB(balancerResources(app), app.loadBalancer.overrides, kBalancerContainer),
        retriesWithBackoff(app));
}

ProxyLimits edgeLimits(const api::Cdn& cdn) {
    return edgeLimits(patchedProxyMiB(edgeResources(cdn), cdn.overrides, kEdgeContainer),
                      !hasOnlyWebOrigin(cdn));
}

base::Json balancerResources(const api::ScalableApp& app) {
    return withDefaultProxyMemory(app.loadBalancer.resources,
                                  kDefaultProxyMiB * (retriesWithBackoff(app) ? 2 : 1));
}

base::Json edgeResources(const api::Cdn& cdn) {
    return withDefaultProxyMemory(cdn.resources,
                                  kDefaultProxyMiB + (hasOnlyWebOrigin(cdn) ? 0 : 1024));
}

bool hasOnlyWebOrigin(const api::Cdn& cdn) {
    return cdn.origins.size() == 1 && cdn.origins.front().isWeb();
}

std::vector<ProxyMemoryRisk> proxyMemoryRisks(const api::ScalableApp& app) {
    std::vector<ProxyMemoryRisk> out;
    const auto check = [&](const std::string& pod, const char* field, const ProxyLimits& limits) {
        if (limits.memoryMiB < limits.safeMiB) {
            out.push_back({.what = pod + " admits " + std::to_string(limits.streams) +
                                   " WebSockets and " + std::to_string(limits.requests) +
                                   " requests, which can take more than its " +
                                   std::to_string(limits.memoryMiB) + "Mi of memory",
                           .remedy = std::string("if you expect thousands of clients, raise `") +
                                     field + ".resources.limits.memory` to " +
                                     std::to_string(limits.safeMiB) + "Mi"});
        }
    };
    if (app.hasLoadBalancerTier()) {
        check("a load balancer", "loadBalancer", balancerLimits(app));
    }
    if (app.cdn) {
        check("an edge", "cdn", edgeLimits(*app.cdn));
    }
    return out;
}

}  // namespace plan
