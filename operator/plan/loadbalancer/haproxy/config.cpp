#include "plan/loadbalancer/haproxy/config.h"

#include <strings.h>

#include <algorithm>
#include <cstdio>
#include <numeric>

#include "plan/common/filled.h"
#include "plan/common/timeouts.h"
#include "plan/loadbalancer/haproxy/admission.h"
#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/bucket.h"
#include "plan/loadbalancer/haproxy/canary.h"
#include "plan/loadbalancer/haproxy/client.h"
#include "plan/loadbalancer/haproxy/embedded.h"
#include "plan/loadbalancer/haproxy/fair.h"
#include "plan/loadbalancer/haproxy/load.h"
#include "plan/loadbalancer/haproxy/maintenance.h"
#include "plan/loadbalancer/haproxy/outcomes.h"
#include "plan/loadbalancer/haproxy/outliers.h"
#include "plan/loadbalancer/haproxy/pods.h"
#include "plan/loadbalancer/haproxy/request_log.h"
#include "plan/loadbalancer/haproxy/retry.h"
#include "plan/loadbalancer/haproxy/slow.h"
#include "plan/loadbalancer/haproxy/warm_up.h"
#include "plan/loadbalancer/haproxy/workers.h"

namespace plan {
namespace {

// The relaxed parser of 2.6 would pass "Content-Length : 5" on, and a pod might then disagree with HAProxy
// on where the request ends. 3.4 drops such a header itself.
constexpr const char* kStrictHeaderNames =
    ".if !version_atleast(3.4)\n"
    "    http-request deny deny_status 400 if { req.hdr_names -m reg '[^!-~]' }\n"
    ".endif\n";

// Minutes and not hours, because a response that hangs keeps its place in the bulkhead.
constexpr int64_t kStreamPauseSeconds = 300;

std::string number(int64_t value) {
    return std::to_string(value);
}

// A share of something bounded, rounded down, at least `least`.
int64_t shareOf(int64_t whole, int64_t parts, int64_t least) {
    return std::max(whole / parts, least);
}

int64_t requestSeconds(const HaproxyModel& model) {
    return podSeconds(model.resilience);
}

bool zonesHaveWeights(const HaproxyModel& model) {
    return model.algorithm == api::Algorithm::WeightedRoundRobin;
}

std::vector<std::string> webBackends(const HaproxyModel& model) {
    if (!zonesHaveWeights(model)) {
        return {"web"};
    }
    std::vector<std::string> out;
    out.reserve(model.pools.size());
    for (const auto& pool : model.pools) {
        out.push_back(pool.name);
    }
    return out;
}

std::string globalSection(const HaproxyModel& model) {
    std::string out =
        "# " + model.app +
        ": rendered by the ScalableApp operator; a change here does not last.\n" +
        filled(withoutComments(kLoadbalancerHaproxyGlobalCfg),
               {{"headerBytes", number(kHeaderRoom)},
                {"shutdownSeconds", number(shutdownSeconds(answerSeconds(model.resilience)))},
                {"pauseSeconds",
                 number(std::max(kStreamPauseSeconds, answerSeconds(model.resilience)))},
                {"ready", (model.maintenanceRetryAfter ? "1" : "0")}}) +
        admissionGlobals(model) + slowResponseGlobals(model) + outcomeGlobals() +
        outlierMode(model) + warmUpGlobals(model) +
        ".if feature(LUA)\n"
        // 3.1 and later ask which it shall be, before the first script.
        ".if version_atleast(3.1)\n"
        "    tune.lua.bool-sample-conversion normal\n"
        ".endif\n"
        "    lua-load " +
        std::string(kPodsScriptFile) + "\n";
    if (waitsToRetry(model.resilience)) {
        out += std::string("    lua-load ") + kRetryScriptFile + "\n";
    }
    if (model.canary) {
        out += std::string("    lua-load ") + kCanaryScriptFile + "\n";
    }
    out += ".endif\n";
    if (model.canary) {
        out += canaryVariables(model.resilience);
    }
    if (model.resilience.circuitBreaker) {
        out += breakerVariables();
    }
    out += retryVariables(model.resilience);
    if (zonesHaveWeights(model)) {
        out +=
            "    set-var proc.turn int(0)\n"
            "    set-var proc.other int(0)\n";
    }
    return out + "\n";
}

// Names are kept through trouble of the DNS: what is known is better than nothing. A variable that
// is not set would be an empty word, which 3.3.0 refuses in lines that do not apply, too.
std::string resolversSection() {
    return filled(withoutComments(kLoadbalancerHaproxyResolversCfg), {{"none", kNoNameserver}}) +
           "\n";
}

std::string defaultsSection(const HaproxyModel& model) {
    const auto& resilience = model.resilience;
    // With a hop, it passes over pods behind it; how often is tried again is said at the hop.
    bool hop = waitsToRetry(resilience);
    std::string out =
        withoutComments(kLoadbalancerHaproxyDefaultsCfg) +
        std::string(hop || model.canary ? "" : "    option forwardfor\n") +
        filled(withoutComments(kLoadbalancerHaproxyConnectionsCfg),
               {{"retries", number(resilience.retry && !hop ? resilience.retry->attempts : 3)},
                {"clientSeconds", number(std::max<int64_t>(60, model.idleSeconds))},
                {"idleSeconds", number(model.idleSeconds)},
                {"requestSeconds", number(requestSeconds(model))}});
    if (resilience.staticResponse) {
        out += ownErrors(*resilience.staticResponse);
    }
    return out + "\n";
}

// --- the way in

// A turn that visits the zones in the ratio of their weights, well mixed: a step that shares no
// divisor with the whole passes every place once.
int64_t stepFor(int64_t whole) {
    int64_t step = std::max<int64_t>(1, whole * 618 / 1000);
    while (std::gcd(step, whole) != 1) {
        ++step;
    }
    return step;
}

int64_t divisorOf(const HaproxyModel& model) {
    int64_t out = 0;
    for (const auto& pool : model.pools) {
        out = std::gcd(out, pool.weight);
    }
    return out;
}

// The zones by their weights: each has its turns, and is drawn if it has pods.
std::string turnRules(const HaproxyModel& model) {
    int64_t whole = 0;
    std::string drawn;
    for (const auto& pool : model.pools) {
        int64_t first = whole;
        whole += pool.weight / divisorOf(model);
        drawn += "    http-request set-var(txn.zone) str(" + pool.name +
                 ") if { var(proc.turn) -m int " + number(first) + ":" + number(whole - 1) +
                 " } { nbsrv(" + pool.name + ") gt 0 }\n";
    }
    return "    http-request set-var(proc.turn) var(proc.turn),add(" + number(stepFor(whole)) +
           "),mod(" + number(whole) + ")\n" + drawn;
}

// What a zone without pods leaves is drawn anew among those that have some, by their weights too.
// Which those are is known only then, so that the places are not: multiples of the golden ratio lie
// evenly on any of them.
std::string otherZoneRules(const HaproxyModel& model) {
    const std::string all = "1000003";
    const std::string step = "618036";
    const std::string missed = " if !{ var(txn.zone) -m found }";
    auto serves = [](const HaproxyPool& pool) { return " { nbsrv(" + pool.name + ") gt 0 }"; };
    auto set = [](const std::string& name, const std::string& value) {
        return "    http-request set-var(" + name + ") " + value;
    };
    std::string out = set("proc.other", "var(proc.other),add(" + step + "),mod(" + all + ")\n") +
                      set("txn.serving", "int(0)\n");
    for (const auto& pool : model.pools) {
        out += set("txn.serving", "var(txn.serving),add(" + number(pool.weight) + ") if") +
               serves(pool) + "\n";
    }
    out += set("txn.place", "var(proc.other),mul(txn.serving),div(" + all + ")\n");
    for (const auto& pool : model.pools) {
        out += set("txn.zone", "str(" + pool.name + ")") + missed + serves(pool) +
               " { var(txn.place) -m int lt " + number(pool.weight) + " }\n" +
               set("txn.place", "var(txn.place),sub(" + number(pool.weight) + ")") + missed +
               serves(pool) + "\n";
    }
    return out;
}

// The last rules of their frontend: whoever has a zone is done with them.
std::string zoneRules(const HaproxyModel& model) {
    if (!zonesHaveWeights(model)) {
        return "";
    }
    return turnRules(model) + "    http-request allow if { var(txn.zone) -m found }\n" +
           otherZoneRules(model);
}

std::string backendRules(const HaproxyModel& model) {
    const std::string first = (model.canary ? canaryRoute() : "") + outlierTrialRoute(model);
    if (!zonesHaveWeights(model)) {
        return first + "    default_backend web\n";
    }
    return first +
           "    use_backend %[var(txn.zone)] if { var(txn.zone) -m found }\n"
           "    default_backend " +
           model.pools.front().name + "\n";
}

std::string bindOf(int64_t port) {
    return "    bind :" + number(port) + "\n.if defined(WITH_IPV6)\n    bind :::" + number(port) +
           " v6only\n.endif\n";
}

// Ready once a pod has passed a check, and then for good: when all pods fail, HAProxy has to send
// the error or the static response.
std::string readinessRules(const HaproxyModel& model, const std::string& path) {
    const std::string asked = " if { path " + path + " }";
    std::string out = interruptionReadinessRule(model, path) +
                      ".if feature(LUA)\n    http-request set-var(proc.seen) lua.passed_checks" +
                      asked + " { var(proc.seen) -m int eq 0 }\n.else\n";
    for (const auto& backend : webBackends(model)) {
        out += "    http-request set-var(proc.seen) int(1) if { nbsrv(" + backend + ") gt 0 }\n";
    }
    return out + ".endif\n    http-request return status 200" + asked +
           " { var(proc.seen) -m int gt 0 }\n    http-request return status 503" + asked + "\n";
}

std::string ownHealthRules(const HaproxyModel& model) {
    const auto& path = model.ownHealthPath;
    return path.empty() ? ""
                        : "    http-request set-log-level silent if { path " + path + " }\n" +
                              readinessRules(model, path);
}

// A rule that responds or allows ends the list for its request, so the order matters.
std::string entryRules(const HaproxyModel& model) {
    const bool fair = ordersFairly(model.resilience);
    const std::vector<std::string> rules{
        probeRules(model),
        // Probes are not logged, and pass during maintenance.
        ownHealthRules(model),
        // Before any refusal, so that the log has those too.
        requestLogRules(model),
        kStrictHeaderNames,
        // It reads the edges' key, which the address rules delete.
        fair && model.behindEdges ? fairEdgeRules() : "",
        clientAddressRules(model),
        // The page covers every destination below.
        maintenanceRules(model),
        rateLimitRules(model),
        admissionRules(model),
        withoutComments(kLoadbalancerHaproxyOverloadCfg),
        // Requests that are not for this region's web pods leave here.
        model.forwarding ? forwardingRules(*model.forwarding, model.trustedProxies.has_value())
                         : "",
        model.bucket ? bucketRequestRules(*model.bucket) : "",
        workerRequestRules(model.routes),
        // Only the remaining requests are counted, ranked, and then judged by breaker and canary.
        slowResponseRules(model),
        outcomeRules(model),
        model.reportsLoad ? loadCountRule(model) : "",
        fair ? fairRankRules(model) : "",
    };
    return std::accumulate(rules.begin(), rules.end(), std::string());
}

std::string frontendSection(const HaproxyModel& model) {
    const auto& resilience = model.resilience;
    std::string out = "frontend public\n" + bindOf(kBalancerPort) + entryRules(model);
    if (resilience.circuitBreaker) {
        out += breakerRules(*resilience.circuitBreaker, resilience.staticResponse,
                            requestSeconds(model));
    }
    if (model.canary) {
        out += canaryVisitorRules(resilience, model.healthPath);
    }
    out +=
        "    http-request disable-l7-retry unless { method GET HEAD OPTIONS PUT DELETE TRACE }\n";
    if (resilience.retry) {
        out += budgetRules(*resilience.retry) + (model.canary ? canaryBudgetRules() : "") +
               (model.bucket ? kBucketBudgetRule : "") +
               (model.routes.empty() ? "" : kWorkerBudgetRule);
    }
    if (resilience.staticResponse) {
        out += staticResponseRules(*resilience.staticResponse);
    }
    std::string backends = backendRules(model);
    const std::string first = std::string(model.forwarding ? kForwardingRoute : "") +
                              (model.bucket ? kBucketRoute : "") +
                              (model.routes.empty() ? "" : kWorkerRoute) +
                              (model.canary ? canaryFileRoute(resilience) : "");
    if (!waitsToRetry(resilience)) {
        return out + zoneRules(model) + first + backends + "\n";
    }
    std::string zones = zoneRules(model);
    if (!zones.empty()) {
        // Who takes the hop has his turn behind it.
        out += "    http-request allow unless { stopping }\n" + zones;
    }
    return out + first + hopRules() + backends + "\n" +
           retryHop(*resilience.retry, requestSeconds(model),
                    attemptLogRules(model) + (model.canary ? canaryAttemptRules() : "") + zones +
                        backends);
}

// --- the way out

std::string balanceOf(api::Algorithm algorithm) {
    switch (algorithm) {
        case api::Algorithm::LeastConnections:
            return "    balance leastconn\n";
        case api::Algorithm::SourceIPHash:
            return withoutComments(kLoadbalancerHaproxySourceHashCfg);
        case api::Algorithm::RoundRobin:
        case api::Algorithm::WeightedRoundRobin:
            break;
    }
    return "    balance roundrobin\n";
}

// Bounds the wait in the queue, and keeps the circuit breaker from blaming the pods for it.
std::string queueTimeoutRules(const HaproxyModel& model, const std::string& backend) {
    const auto& given = model.resilience.bulkhead->maxWaitMilliseconds;
    const int64_t longest = requestSeconds(model) * 1000;
    const int64_t wait = std::min(given.value_or(longest), longest);
    // HAProxy's timers and its wall clock may differ by a little.
    const int64_t margin = std::min<int64_t>(100, wait / 2);
    const auto rules = filled(withoutComments(kLoadbalancerHaproxyQueueTimeoutCfg),
                              {{"backend", backend}, {"wait", number(wait - margin)}});
    if (given) {
        return "    timeout queue " + number(wait) + "ms\n" + rules;
    }
    return ordersFairly(model.resilience) ? rules : "";
}

std::string bulkheadRules(const HaproxyModel& model, const std::string& backend) {
    int64_t parts = model.balancers * (zonesHaveWeights(model) ? std::ssize(model.pools) : 1);
    const int64_t pending = shareOf(model.resilience.bulkhead->maxPendingRequests, parts, 0);
    const std::string order =
        queueTimeoutRules(model, backend) +
        (ordersFairly(model.resilience) ? fairQueueRules(backend, pending) : "");
    std::string full = " if { be_conn_free(" + backend + ") eq 0 } { queue(" + backend + ") ge " +
                       number(pending) + " }\n";
    // It says nothing of the pods: not for the breaker to judge.
    return order + "    http-request set-var(txn.refused) int(1)" + full + "    http-request " +
           degradedAnswer(model.resilience.staticResponse, 1) +
           " if { var(txn.refused) -m found }\n";
}

// Of a word that HAProxy reads as a format.
std::string asFormat(const std::string& text) {
    std::string out;
    for (char c : text) {
        out += c == '%' ? "%%" : std::string(1, c);
    }
    return asArgument(out);
}

bool isHost(const api::NameValue& header) {
    return strcasecmp(header.name.c_str(), "host") == 0;
}

std::string checkRules(const HaproxyModel& model) {
    if (model.healthPath.empty()) {
        return "";
    }
    const auto& headers = model.healthHeaders;
    std::string out = "    option httpchk\n    http-check send meth GET uri " +
                      asArgument(model.healthPath) + " ver HTTP/1.1";
    if (std::none_of(headers.begin(), headers.end(), isHost)) {
        out += " hdr Host " + model.app;
    }
    for (const auto& header : headers) {
        out += " hdr " + asArgument(header.name) + " " + asFormat(header.value);
    }
    // A pod of another release may not know this path or host. It has passed its own readiness
    // probe, or it would not be listed.
    return out + "\n    http-check expect status 200-499\n";
}

// A retry's budget may forbid sending a GET again. Clients other than edges repeat a request
// themselves if their kept connection is closed.
std::string reuseRules(const HaproxyModel& model) {
    return filled(withoutComments(kLoadbalancerHaproxyReuseCfg),
                  {{"mode", model.resilience.retry ? "safe" : "always"},
                   {"condition", model.behindEdges ? "" : " { http_first_req }"}});
}

std::string backendSection(const HaproxyModel& model, const std::string& name,
                           const std::vector<HaproxyPool>& pools) {
    const auto& resilience = model.resilience;
    // junk-response: the previous response on that connection had more bytes than it announced.
    std::string out = "backend " + name + "\n" + balanceOf(model.algorithm) + checkRules(model) +
                      "    retry-on conn-failure empty-response junk-response" +
                      (resilience.retry ? " 500 502 503 504\n" : "\n");
    if (waitsToRetry(resilience)) {
        out += waitRules(*resilience.retry, name);
    }
    std::string limits;
    if (resilience.bulkhead) {
        out += bulkheadRules(model, name);
        limits = " maxconn " +
                 number(shareOf(resilience.bulkhead->maxConcurrentRequests, model.balancers, 1));
    }
    // HAProxy warns of a request rule that follows a `use-server`.
    out += reuseRules(model);
    if (waitsToRetry(resilience)) {
        out += otherPodRule();
    }
    out += outlierTrialRules(model) + podTraceRules(model);
    out += kLoadbalancerHaproxyStreamPauseCfg;
    out +=
        filled(withoutComments(kLoadbalancerHaproxyServersCfg),
               {{"checkPort", (model.healthPort == 0 ? "" : " port " + number(model.healthPort))},
                {"limits", limits + warmUpServerOptions(model)}});
    for (const auto& pool : pools) {
        out += "    server-template " + pool.name + "- 1-" + number(pool.slots) + " _http._tcp." +
               pool.service + ".svc." + model.clusterDomain + "\n" +
               newcomerServers(pool.name, pool.slots);
    }
    return out + "\n";
}

std::string canarySections(const HaproxyModel& model, const HaproxyCanary& canary) {
    auto ofCanary = model;
    ofCanary.healthPath = canary.healthPath;
    ofCanary.healthHeaders = canary.healthHeaders;
    ofCanary.healthPort = canary.healthPort;
    ofCanary.outlierDetection = false;
    ofCanary.warmUp.reset();
    return backendSection(ofCanary, kCanaryBackend, {canary.pool}) + canaryResponseRules() + "\n" +
           canaryFileHop(requestSeconds(model), zoneRules(model) + backendRules(model));
}

std::string adminSection(const HaproxyModel& model) {
    std::string out = "frontend admin\n" + bindOf(kBalancerAdminPort) +
                      "    option dontlog-normal\n"
                      "    http-request return status 200 if { path /healthz }\n" +
                      readinessRules(model, "/readyz") + outlierReportRule(model) +
                      "    http-request use-service prometheus-exporter if { path /metrics }\n";
    if (model.resilience.circuitBreaker) {
        out += breakerMetric();
    }
    if (model.canary) {
        out += canaryReportRules();
    }
    if (model.reportsLoad) {
        auto backends = webBackends(model);
        if (model.canary) {
            backends.emplace_back(kCanaryBackend);
        }
        out += loadReportRules(model, backends);
    }
    return out + usageReportRules(model) + "    http-request return status 404\n";
}

}  // namespace

std::string haproxyConfig(const HaproxyModel& model) {
    std::string out =
        globalSection(model) + resolversSection() + defaultsSection(model) + frontendSection(model);
    if (zonesHaveWeights(model)) {
        for (const auto& pool : model.pools) {
            out += backendSection(model, pool.name, {pool});
        }
    } else {
        out += backendSection(model, "web", model.pools);
    }
    if (model.canary) {
        out += canarySections(model, *model.canary);
    }
    if (model.forwarding) {
        out += forwardingBackends(*model.forwarding);
    }
    if (model.bucket) {
        out += bucketBackend(*model.bucket, model.balancers);
    }
    out += workerBackends(model.routes) + interruptionBackend(model);
    if (ordersFairly(model.resilience)) {
        out += fairClientTable();
    }
    if (model.reportsLoad) {
        out += loadTable();
    }
    return out + rateLimitTables(model.resilience) + admissionTable() + adminSection(model);
}

}  // namespace plan
