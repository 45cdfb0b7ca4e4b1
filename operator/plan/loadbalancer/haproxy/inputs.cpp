#include "plan/loadbalancer/haproxy/inputs.h"

#include <algorithm>

#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/canary.h"
#include "plan/stateful/kept_template.h"

namespace plan {
namespace {

using base::Json;

Json resilienceAsInput(const api::Resilience& resilience) {
    auto out = Json::object();
    if (resilience.timeoutSeconds) {
        out["timeout"] = *resilience.timeoutSeconds;
    }
    if (const auto& breaker = resilience.circuitBreaker) {
        out["breaker"] = Json::array({breaker->errorRatePercent, breaker->windowSeconds,
                                      breaker->minimumRequests, breaker->openSeconds,
                                      breaker->halfOpenRequests});
    }
    if (const auto& bulkhead = resilience.bulkhead) {
        out["bulkhead"] = Json::array(
            {bulkhead->maxConcurrentRequests, bulkhead->maxPendingRequests, bulkhead->fair});
        if (bulkhead->maxWaitMilliseconds) {
            out["maxWait"] = *bulkhead->maxWaitMilliseconds;
        }
    }
    if (const auto& retry = resilience.retry) {
        out["retry"] = Json::array({retry->attempts, retry->baseMilliseconds,
                                    retry->maxMilliseconds, retry->budgetPercent});
    }
    for (const auto& limit : resilience.rateLimits) {
        out["rateLimits"].push_back(
            Json::array({limit.path, limit.methods, limit.requests, limit.perSeconds}));
    }
    if (const auto& response = resilience.staticResponse) {
        out["staticResponse"] =
            Json::array({response->statusCode, response->body, response->retryAfterSeconds});
    }
    return out;
}

size_t poolsInConfig(const std::string& config) {
    const char* name = " _http._tcp.";
    size_t out = 0;
    for (auto at = config.find(name); at != std::string::npos; at = config.find(name, at + 1)) {
        ++out;
    }
    return out;
}

}  // namespace

Json haproxyInputs(const HaproxyModel& model) {
    Json out{{"health",
              Json::array({model.healthPath, pairsAsInput(model.healthHeaders), model.healthPort})},
             {"algorithm", static_cast<int>(model.algorithm)},
             {"resilience", resilienceAsInput(model.resilience)},
             {"addressFrom", static_cast<int>(model.addressFrom)},
             {"requestLogs", model.requestLogs},
             {"ownHealthPath", model.ownHealthPath},
             {"behindController", model.behindController},
             {"reportsLoad", model.reportsLoad}};
    const bool weighted = model.algorithm == api::Algorithm::WeightedRoundRobin;
    for (const auto& pool : model.pools) {
        out["pools"].push_back(Json::array({pool.name, pool.slots, weighted ? pool.weight : 1}));
    }
    for (const auto& route : model.routes) {
        out["routes"].push_back(Json::array({route.worker, route.host, route.path}));
    }
    // Their limits are divided among the balancers. Otherwise, scaling restarts no pod.
    if (model.resilience.bulkhead || model.bucket) {
        out["balancers"] = model.balancers;
    }
    if (const auto& to = model.forwarding) {
        out["forwarding"] = Json::array({to->region, to->peer, to->all});
    }
    if (model.maintenanceRetryAfter) {
        out["maintenance"] = *model.maintenanceRetryAfter;
    }
    if (model.interruptionRetryAfter) {
        out["interruption"] = *model.interruptionRetryAfter;
    }
    if (model.replacesForwardedFor) {
        out["forwardedFor"] = "Replace";
    }
    if (const auto& canary = model.canary) {
        out["canary"] = Json::array({canary->pool.slots, canary->healthPath,
                                     pairsAsInput(canary->healthHeaders), canary->healthPort});
    }
    if (model.bucket) {
        out["bucket"] = model.bucket->path;
    }
    if (const auto& warmUp = model.warmUp) {
        out["warmUp"] = Json::array({warmUp->seconds, 100 * warmUp->podRoom / model.balancers});
    }
    if (model.trustedProxies && model.addressFrom == AddressFrom::Connection) {
        out["trustedProxies"] = *model.trustedProxies;
    }
    if (model.slowMilliseconds != api::Monitoring().slowMilliseconds) {
        out["slowMilliseconds"] = model.slowMilliseconds;
    }
    if (model.outlierDetection) {
        out["outliers"] = Json::array({model.hasDatabase, model.hasExternalDatabase});
    }
    return out;
}

bool countsCanaryAsToday(const std::string& config, const HaproxyModel& model) {
    const auto has = [&](const std::string& text) { return config.contains(text); };
    return has(canaryVisitorRules(model.resilience, model.healthPath)) &&
           has(canaryResponseRules()) && has(canaryReportRules());
}

bool releasedConfigFits(const std::string& config, const HaproxyModel& model) {
    const auto has = [&](const std::string& text) { return config.contains(text); };
    const auto hasPool = [&](const HaproxyPool& pool) {
        return has("._tcp." + pool.service + ".");
    };
    return std::ranges::all_of(model.pools, hasPool) &&
           poolsInConfig(config) == model.pools.size() + (model.canary ? 1 : 0) &&
           (model.healthPath.empty() || has(" uri " + asArgument(model.healthPath) + " ")) &&
           has("backend region.peer") == model.forwarding.has_value() &&
           has("backend bucket") == model.bucket.has_value() &&
           has("set-src req.hdr(x-real-ip) if") ==
               (model.addressFrom == AddressFrom::HeaderOfEdges);
}

}  // namespace plan
