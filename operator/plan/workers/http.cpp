#include "plan/workers/http.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "api/labels.h"
#include "base/text.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/network_policy.h"
#include "plan/common/rollout.h"
#include "plan/common/worker_routes.h"
#include "plan/pod/web_pods.h"
#include "plan/routing.h"
#include "plan/workers/workers.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// Returns the Host header of a worker's probes: `http.host`, or else that of the web pods' probes.
// Without one, the kubelet sends the pod's address, which frameworks such as Django refuse.
std::string hostOfWorkerCheck(const ScalableApp& app, const api::WorkerHttp& http) {
    const auto& headers = app.web.health.headers;
    const auto ofWeb = std::ranges::find_if(
        headers, [](const api::NameValue& one) { return base::lowerCase(one.name) == "host"; });
    return !http.host.empty() || ofWeb == headers.end() ? http.host : ofWeb->value;
}

// Returns the worker's Service. Its target port is a name, so that both old and new pods are
// reached during a change of `http.port`.
Json workerService(const ScalableApp& app, const api::Worker& worker) {
    Json out = workerChild(app, worker, "v1", "Service");
    out["spec"] = {{"type", "ClusterIP"},
                   {"selector", workerSelector(app, worker)},
                   {"ports", Json::array({{{"name", kWebPort},
                                           {"port", kPublicPort},
                                           {"targetPort", kWebPort},
                                           {"protocol", "TCP"}}})}};
    return out;
}

Json workerBudget(const ScalableApp& app, const api::Worker& worker) {
    Json out = workerChild(app, worker, "policy/v1", "PodDisruptionBudget");
    out["spec"] = {{"selector", {{"matchLabels", workerSelector(app, worker)}}},
                   {"maxUnavailable", 1},
                   {"unhealthyPodEvictionPolicy", "AlwaysAllow"}};
    return out;
}

// Returns the NetworkPolicy that restricts access to HTTP workers, which often have no
// authentication.
Json httpWorkersPolicy(const ScalableApp& app, const std::vector<int64_t>& ports,
                       const Environment& environment) {
    Json out = closedTo(app, app.name + "-http-workers", kWorkersTier,
                        {.application = {}, .operator_ = ports, .metrics = ports}, environment);
    out["spec"]["podSelector"]["matchLabels"][api::kHttpLabel] = "true";
    return out;
}

std::vector<SinglePoint> singlePointsOfWorker(const ScalableApp& app, const api::Worker& worker,
                                              const Observed& observed) {
    if (countAt(findChild(observed, "Deployment", workerName(app, worker)), "/spec/replicas") ==
        1) {
        return {{.tier = kWorkersTier,
                 .what = "the only pod of the worker " + worker.name,
                 .why = "its requests fail while it restarts or moves; set `workers[].replicas` to "
                        "2 or more"}};
    }
    auto pods = readyPodsOf(childrenOf(observed, kWorkersTier));
    std::erase_if(pods, [&](const Json* pod) {
        return pod->at("metadata").at("labels").value(api::kRoleLabel, "") != worker.name;
    });
    auto out = sharedPlaces(kWorkersTier, pods);
    for (auto& point : out) {
        point.what += " of the worker " + worker.name;
    }
    return out;
}

}  // namespace

Json httpWorkerCheck(const ScalableApp& app, const api::WorkerHttp& http) {
    if (http.healthPath.empty()) {
        return {{"tcpSocket", {{"port", http.port}}}};
    }
    Json request{{"path", http.healthPath}, {"port", http.port}, {"scheme", "HTTP"}};
    if (const auto host = hostOfWorkerCheck(app, http); !host.empty()) {
        request["httpHeaders"] = Json::array({{{"name", "Host"}, {"value", host}}});
    }
    return {{"httpGet", std::move(request)}};
}

void serveHttp(const ScalableApp& app, const api::WorkerHttp& http, Json& container,
               Json& podSpec) {
    container["ports"] =
        Json::array({{{"name", kWebPort}, {"containerPort", http.port}, {"protocol", "TCP"}}});
    if (const int64_t drain = app.web.drainSeconds; drain > 0) {
        container["lifecycle"] = {{"preStop", {{"sleep", {{"seconds", drain}}}}}};
        podSpec["terminationGracePeriodSeconds"] =
            base::intAt(podSpec, "/terminationGracePeriodSeconds").value_or(0) + drain;
    }
}

void addHttpWorkerObjects(const ScalableApp& app, const Observed& observed, TierIntents& out) {
    std::vector<int64_t> ports;
    for (const auto& worker : app.workers) {
        if (!worker.http) {
            continue;
        }
        out.objects.push_back(workerService(app, worker));
        out.objects.push_back(workerBudget(app, worker));
        if (!std::ranges::contains(ports, worker.http->port)) {
            ports.push_back(worker.http->port);
        }
    }
    if (!ports.empty()) {
        out.objects.push_back(httpWorkersPolicy(app, ports, observed.environment));
    }
}

void reportHttpWorkers(const ScalableApp& app, const Observed& observed, TierState& out) {
    for (const auto& worker : app.workers) {
        if (!worker.http) {
            continue;
        }
        out.endpoints.push_back(
            {.name = "worker-" + worker.name,
             .address = "http://" + workerName(app, worker) + "." + app.namespace_ + ".svc"});
        out.singlePoints.append_range(singlePointsOfWorker(app, worker, observed));
    }
}

std::string describeHttpWorkers(const Json& app) {
    std::vector<std::string> workers;
    for (const auto& worker : base::arrayAt(app, "/spec/workers")) {
        if (base::at(worker, "/http") != nullptr) {
            const auto route =
                base::textAt(worker, "/http/host") + base::textAt(worker, "/http/path");
            workers.push_back(base::textAt(worker, "/name") +
                              (route.empty() ? " (internal)" : " at " + route));
        }
    }
    return base::join(workers, ", ");
}

}  // namespace plan
