#include "plan/workers/workers.h"

#include <algorithm>
#include <chrono>

#include "api/labels.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/load_count.h"
#include "plan/common/merge.h"
#include "plan/common/names.h"
#include "plan/common/polls.h"
#include "plan/common/requeue.h"
#include "plan/common/worker_routes.h"
#include "plan/pod/config.h"
#include "plan/pod/environment.h"
#include "plan/pod/pod_parts.h"
#include "plan/pod/pod_template.h"
#include "plan/pod/program_pod.h"
#include "plan/pod/web_pods.h"
#include "plan/queue/backlog.h"
#include "plan/workers/backlog.h"
#include "plan/workers/http.h"
#include "plan/workers/scaling.h"
#include "plan/workers/state.h"
#include "plan/workers/unattended.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

constexpr const char* kContainer = "worker";
constexpr std::chrono::seconds kBlindStartAfter{60};
// On a Deployment: what `scaling.h` has to remember.
constexpr const char* kHistoryAnnotation = "scalableapp.dev/workers-needed";
// On a pod: where there are to be fewer, those with the lowest go first.
constexpr const char* kCostAnnotation = "controller.kubernetes.io/pod-deletion-cost";

Json workerLabels(const ScalableApp& app, const api::Worker& worker) {
    Json out = labelsFor(app, kWorkersTier);
    out.update(workerSelector(app, worker));
    if (worker.http) {
        out[api::kHttpLabel] = "true";
    }
    return out;
}

// Null: the worker has no health check.
Json checkOf(const ScalableApp& app, const api::Worker& worker) {
    const auto& health = worker.health;
    if (!health.command.empty()) {
        return {{"exec", {{"command", health.command}}}};
    }
    if (!health.port) {
        return worker.http ? httpWorkerCheck(app, *worker.http) : Json();
    }
    if (health.path.empty()) {
        return {{"tcpSocket", {{"port", *health.port}}}};
    }
    return {{"httpGet", {{"path", health.path}, {"port", *health.port}, {"scheme", "HTTP"}}}};
}

void addProbes(const ScalableApp& app, const api::Worker& worker, Json& container) {
    const auto& health = worker.health;
    const Json check = checkOf(app, worker);
    if (check.is_null()) {
        return;
    }
    auto probe = [&](int64_t period, int64_t failures) {
        Json out = check;
        out.update({{"periodSeconds", period},
                    {"timeoutSeconds", health.timeoutSeconds},
                    {"failureThreshold", failures}});
        return out;
    };
    int64_t startupPeriod = std::min<int64_t>(health.periodSeconds, 5);
    container["startupProbe"] =
        probe(startupPeriod, (health.startupSeconds + startupPeriod - 1) / startupPeriod);
    container["readinessProbe"] = probe(health.periodSeconds, 2);
    container["livenessProbe"] = probe(health.periodSeconds, 6);
}

Json containerOf(const ScalableApp& app, const api::Worker& worker) {
    Json out{{"name", kContainer},
             {"image", worker.image.empty() ? app.web.image : worker.image},
             {"command", worker.command},
             {"args", worker.args},
             {"env", environmentOf(worker.env)},
             {"resources", resourcesJson(worker.resources)},
             {"securityContext", restrictedContainer()}};
    for (const char* field : {"command", "args", "env", "resources"}) {
        if (out[field].empty()) {
            out.erase(field);
        }
    }
    addProbes(app, worker, out);
    return out;
}

// The strategy Recreate orders only rollouts: a deleted or evicted pod is replaced while it still
// terminates. With this, the scheduler holds the replacement back until the old pod is gone.
Json onlyPodOf(const Json& selector) {
    Json term{{"topologyKey", kSingletonDomain}, {"labelSelector", {{"matchLabels", selector}}}};
    return {{"podAntiAffinity",
             {{"requiredDuringSchedulingIgnoredDuringExecution", Json::array({std::move(term)})}}}};
}

base::Result<Json> podOf(const ScalableApp& app, const api::Worker& worker) {
    Json container = containerOf(app, worker);
    Json further{{"terminationGracePeriodSeconds", worker.maxProcessingSeconds},
                 {"topologySpreadConstraints",
                  spreadOver({kZoneDomain, kNodeDomain}, workerSelector(app, worker))}};
    if (worker.singleton) {
        further["affinity"] = onlyPodOf(workerSelector(app, worker));
    }
    if (worker.http) {
        serveHttp(app, *worker.http, container, further);
    }
    return programPod(app, {.labels = workerLabels(app, worker),
                            .container = std::move(container),
                            .parts = worker.parts,
                            .further = std::move(further),
                            .overrides = worker.overrides,
                            .withoutBindings = worker.withoutBindings});
}

Json deploymentOf(const ScalableApp& app, const api::Worker& worker, Json pod) {
    Json out = workerChild(app, worker, "apps/v1", "Deployment");
    if (worker.followsBacklog()) {
        markLoadCount(out);
    }
    out["spec"] = {{"selector", {{"matchLabels", workerSelector(app, worker)}}},
                   // The API server wants it greater than minReadySeconds.
                   {"progressDeadlineSeconds",
                    std::max(app.progressDeadlineSeconds, worker.health.minReadySeconds + 1)},
                   {"revisionHistoryLimit", 3},
                   {"strategy",
                    {{"type", "RollingUpdate"},
                     {"rollingUpdate", {{"maxUnavailable", 0}, {"maxSurge", "25%"}}}}},
                   {"template", std::move(pod)}};
    if (worker.health.minReadySeconds > 0) {
        out["spec"]["minReadySeconds"] = worker.health.minReadySeconds;
    }
    if (worker.singleton) {
        out["spec"]["strategy"] = {{"type", "Recreate"}};
    }
    return out;
}

// --- how many

Count presentCount(const ScalableApp& app, const api::Worker& worker, const Observed& observed) {
    const auto* deployment = findChild(observed, "Deployment", workerName(app, worker));
    return deployment == nullptr
               ? Count{}
               : Count{.replicas = base::intAt(*deployment, "/spec/replicas").value_or(0),
                       .history = annotationOf(*deployment, kHistoryAnnotation)};
}

void note(const Json& object, const char* annotation, const std::string& value, TierIntents& out) {
    if (annotationOf(object, annotation) != value) {
        out.annotations.push_back(annotationPatch(object, annotation, value));
    }
}

// Sets each pod's pod-deletion-cost to its number of unacknowledged messages.
void priceBusy(const api::Worker& worker, const std::map<std::string, int64_t>& unacknowledged,
               const Observed& observed, TierIntents& out) {
    for (const auto* child : childrenOf(observed, kWorkersTier)) {
        const auto* labels = base::at(*child, "/metadata/labels");
        if (textAt(*child, "/kind") == "Pod" && labels != nullptr &&
            labels->value(api::kRoleLabel, "") == worker.name &&
            base::at(*child, "/metadata/deletionTimestamp") == nullptr) {
            auto busy = unacknowledged.find(textAt(*child, "/status/podIP"));
            int64_t cost = busy == unacknowledged.end() ? 0 : busy->second;
            note(*child, kCostAnnotation, std::to_string(cost), out);
        }
    }
}

int64_t countForBacklog(const ScalableApp& app, const api::Worker& worker, const Observed& observed,
                        TierIntents& out) {
    auto backlog = workerBacklog(app, worker, observed);
    auto present = presentCount(app, worker, observed);
    auto count = workersFor(worker.scaling, backlog, present, observed.now);
    // Messages may be waiting, and nothing else would ever start a worker for them.
    if (!backlog && count.replicas == 0 && backlogIsSilent(worker, observed, kBlindStartAfter)) {
        count.replicas = 1;
    } else if (!backlog && count.replicas == 0 && backlogIsSilent(worker, observed, {})) {
        sooner(out.requeueAfter, kBlindStartAfter / 4);
    }
    if (count.replicas < present.replicas && count.replicas > 0 && !worker.queue.empty()) {
        // Without knowing which pods are busy, the scale-down waits for the next answer.
        auto unacknowledged = unacknowledgedByClient(observed);
        if (!unacknowledged) {
            count = present;
        } else {
            priceBusy(worker, *unacknowledged, observed, out);
        }
    }
    if (const auto* deployment = findChild(observed, "Deployment", workerName(app, worker))) {
        note(*deployment, kHistoryAnnotation, count.history, out);
    }
    if (auto end = cooldownEnd(worker.scaling, count.history); end > observed.now) {
        sooner(out.requeueAfter, untilAfter(*end, observed.now));
    }
    return count.replicas;
}

bool exceedsFixedCount(const api::Worker& worker, const Count& present) {
    return !worker.queue.empty() &&
           present.replicas > worker.fixedReplicas().value_or(present.replicas);
}

void putCount(const ScalableApp& app, const api::Worker& worker, const Observed& observed,
              TierIntents& out) {
    // A person has asked for fewer, so that does not wait for a broker that cannot tell who is busy.
    if (exceedsFixedCount(worker, presentCount(app, worker, observed))) {
        if (auto unacknowledged = unacknowledgedByClient(observed)) {
            priceBusy(worker, *unacknowledged, observed, out);
        }
    }
    auto fixed = app.maintenance.enabled && !worker.http ? 0 : worker.fixedReplicas();
    out.scales.push_back(
        {.apiVersion = "apps/v1",
         .kind = "Deployment",
         .namespace_ = app.namespace_,
         .name = workerName(app, worker),
         .replicas = fixed ? *fixed : countForBacklog(app, worker, observed, out)});
}

TierIntents workersIntents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    out.staying = objectsBehindRoutes(observed);
    addHttpWorkerObjects(app, observed, out);
    for (const auto& worker : app.workers) {
        const auto* present = findChild(observed, "Deployment", workerName(app, worker));
        auto pod = podOf(app, worker);
        if (!pod) {
            refusePart(invalidPatch(pod.error().message, worker.name), out);
            continue;
        }
        if (present == nullptr && !observed.assumeServing &&
            !droppedSingletons(app, observed).empty()) {
            continue;
        }
        out.objects.push_back(deploymentOf(app, worker, std::move(*pod)));
        followConfig(app, configOf(worker.env, worker.parts), present, observed, out);
        if (!worker.scaling.external) {
            putCount(app, worker, observed, out);
        }
    }
    return out;
}

// Only then does it matter which pods are busy.
bool mayScaleDown(const api::Worker& worker, const Count& present, base::WallTime now) {
    return exceedsFixedCount(worker, present) ||
           (worker.followsBacklog() && (present.replicas > worker.scaling.maxReplicas ||
                                        cooldownIsOver(worker.scaling, present.history, now)));
}

std::vector<PodRequest> polls(const ScalableApp& app, const Observed& observed) {
    std::vector<PodRequest> out;
    auto add = [&](std::vector<PodRequest> more) {
        for (auto& poll : more) {
            addPoll(out, std::move(poll));
        }
    };
    for (const auto& worker : app.workers) {
        if (worker.followsBacklog() || reportsBacklog(worker, observed)) {
            add(workerBacklogPolls(app, worker, observed));
        }
        if (!worker.queue.empty()) {
            add(consumerPolls(app, worker, observed));
        }
        if (!worker.queue.empty() &&
            mayScaleDown(worker, presentCount(app, worker, observed), observed.now)) {
            add(clientPolls(observed));
        }
    }
    return out;
}

bool workersWanted(const ScalableApp& app) {
    return !app.workers.empty();
}

std::vector<const Json*> lingeringWorkers(const ScalableApp& /*app*/, const Observed& observed) {
    return objectsBehindRoutes(observed);
}

std::vector<TierRow> workersRows(const base::Json& app, const api::AppStatus& status) {
    return rowIfReported(status, kWorkersTier,
                         {.title = "Workers", .engine = describeHttpWorkers(app)});
}

}  // namespace

std::string workerName(const ScalableApp& app, const api::Worker& worker) {
    return workerName(app, worker.name);
}

Json workerSelector(const ScalableApp& app, const api::Worker& worker) {
    Json out = selectorFor(app, kWorkersTier);
    out[api::kRoleLabel] = worker.name;
    return out;
}

Json workerChild(const ScalableApp& app, const api::Worker& worker, const char* apiVersion,
                 const char* kind) {
    Json out = childOf(app, apiVersion, kind, workerName(app, worker), kWorkersTier);
    out["metadata"]["labels"] = workerLabels(app, worker);
    return out;
}

Tier workersTier() {
    return {
        .name = kWorkersTier,
        .condition = "WorkersReady",
        .pods = TierPods{.role = PodRole::Program, .logsRank = 2, .restartRank = 2},
        .diagram = TierDiagram{.rank = 9, .after = {"queue", "web"}, .rows = workersRows},
        .wanted = workersWanted,
        .intents = workersIntents,
        .state = workersState,
        .lingering = lingeringWorkers,
        .probePort = kWebPort,
        .polls = polls,
        .remedies = {{"BacklogUnknown",
                      "correct `workers[].redis.lists`, or let the operator's pods reach Redis on "
                      "port 6379"},
                     {kNoConsumer,
                      "make the worker reconnect or exit when it loses its connection; for now: "
                      "kubectl scalableapp restart $APP -n $NS --tier workers"},
                     {kOldPodRemains,
                      "see whether its node is down: kubectl -n $NS get pods -l $PODS -o wide"}}};
}

}  // namespace plan
