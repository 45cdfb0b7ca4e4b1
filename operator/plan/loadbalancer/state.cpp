#include "plan/loadbalancer/state.h"

#include <format>

#include "api/condition.h"
#include "plan/common/children.h"
#include "plan/common/proxy_usage.h"
#include "plan/common/rollout.h"
#include "plan/loadbalancer/circuits.h"
#include "plan/loadbalancer/errors.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/loadbalancer/outliers.h"
#include "plan/loadbalancer/servers.h"
#include "plan/loadbalancer/versions.h"
#include "plan/routing.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

std::string balancers(size_t count, size_t all) {
    return std::to_string(count) + " of " + std::to_string(all) +
           (all == 1 ? " load balancer" : " load balancers");
}

std::string silenceOf(size_t silent, size_t all) {
    return balancers(silent, all) + (silent == 1 ? " does" : " do") +
           " not answer the operator on port " + std::to_string(kBalancerAdminPort) +
           ": allow that in your NetworkPolicies";
}

ExtraCondition circuitCondition(const ScalableApp& app, const Circuits& circuits) {
    ExtraCondition out{.type = kCircuitCondition,
                       .value = circuits.open + circuits.halfOpen > 0,
                       .reason = "",
                       .message = ""};
    if (circuits.open > 0) {
        out.reason = "Open";
        out.message = balancers(circuits.open, circuits.known()) +
                      " respond instead of the web tier: " +
                      std::to_string(app.resilience.circuitBreaker->errorRatePercent) +
                      " % or more of its answers were errors; see what its pods log";
    } else if (circuits.halfOpen > 0) {
        out.reason = "HalfOpen";
        out.message = balancers(circuits.halfOpen, circuits.known()) +
                      " try the web tier with a few requests";
    } else if (circuits.silent > 0) {
        out.unknown = true;
        out.reason = "BalancersSilent";
        out.message =
            "not known: " + silenceOf(circuits.silent, circuits.known() + circuits.silent);
    } else {
        out.reason = "Closed";
        out.message = "requests go to the web tier";
    }
    return out;
}

std::optional<ExtraCondition> circuit(const ScalableApp& app, const Observed& observed) {
    if (!app.resilience.circuitBreaker) {
        return std::nullopt;
    }
    auto circuits = circuitsOf(observed);
    if (circuits.known() + circuits.silent > 0) {
        return circuitCondition(app, circuits);
    }
    // Nobody could be asked: what was known stands.
    const auto* before = api::findCondition(app.status.conditions, kCircuitCondition);
    if (before == nullptr) {
        return std::nullopt;
    }
    return ExtraCondition{.type = kCircuitCondition,
                          .value = before->status == api::kTrue,
                          .reason = before->reason,
                          .message = before->message,
                          .unknown = before->status == api::kUnknown};
}

void tellOfCircuit(const ScalableApp& app, const ExtraCondition& now, TierState& out) {
    const auto* before = api::findCondition(app.status.conditions, kCircuitCondition);
    bool was = before != nullptr && before->status == api::kTrue;
    if (was != now.value && !now.unknown) {
        out.events.push_back({.warning = now.value,
                              .reason = now.value ? "CircuitOpened" : "CircuitClosed",
                              .action = "Balance",
                              .note = std::string(kBalancerTier) + ": " + now.message});
    }
}

}  // namespace

TierState balancerState(const ScalableApp& app, const Observed& observed) {
    auto children = childrenOf(observed, kBalancerTier);
    auto workload = workloadOf(balancerName(app), children);
    int64_t wanted = app.loadBalancer.replicas;
    int64_t ready = countAt(workload.deployment, "/status/readyReplicas");
    int64_t available = countAt(workload.deployment, "/status/availableReplicas");
    bool isEntry = innerEntryOf(app, observed) == kBalancerTier;

    TierState out;
    out.serving = available >= wanted && isEntry;
    out.progress = countOf(ready, wanted);
    out.doing = unfinished(workload, wanted, available, wanted);
    if (out.doing.empty() && !isEntry) {
        out.doing = "SwitchingOver";
    }
    out.cause = rootCause(workload);
    out.settled = out.doing.empty();
    out.summary.loadBalancer = api::LoadBalancerStatus{
        .replicas = countAt(workload.deployment, "/status/replicas"),
        .ready = ready,
        .summary = std::format("{}/{}", ready, wanted),
        .entry = isEntry ? api::BalancerEntry::LoadBalancer : api::BalancerEntry::Web};
    out.singlePoints = sharedPlaces(kBalancerTier, readyPodsOf(children));
    if (auto state = circuit(app, observed)) {
        tellOfCircuit(app, *state, out);
        out.conditions.push_back(std::move(*state));
    }
    reportErrors(app, observed, out);
    reportBalancersWithoutServers(app, observed, out);
    reportOutliers(app, observed, out);
    reportBalancerVersions(observed, out);
    warnOfFullProxies(
        observed,
        {.tier = kBalancerTier, .reason = kBalancerNearlyFull, .replicasField = "replicas"}, out);
    return out;
}

// Only where there is a tier of its own.
std::optional<Hop> balancerHop(const HopEvidence& seen) {
    const auto& status = seen.status.loadBalancer;
    if (!status) {
        return std::nullopt;
    }
    const bool entry = status->entry == api::BalancerEntry::LoadBalancer;
    Hop hop{
        .name = "load balancer",
        .detail = std::format("{} ready, {}{}", status->summary.empty() ? "0" : status->summary,
                              base::textAt(seen.app, "/spec/loadBalancer/algorithm", "RoundRobin"),
                              entry ? "" : ", requests bypass it"),
        .works = status->ready > 0 && entry};
    const auto* circuit = api::findCondition(seen.status.conditions, kCircuitCondition);
    if (circuit != nullptr) {
        bool open = circuit->status == api::kTrue;
        const char* shut = circuit->status == api::kUnknown ? "not known" : "closed";
        hop.detail += std::string(", circuit breaker ") + (open ? "open" : shut);
        hop.works = hop.works && !open;
        hop.condition = open ? kCircuitCondition : hop.condition;
    }
    return hop;
}

}  // namespace plan
