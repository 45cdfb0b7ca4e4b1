#include "plan/workers/state.h"

#include <algorithm>
#include <format>
#include <list>

#include "api/labels.h"
#include "api/object.h"
#include "api/pod.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/requests.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
#include "plan/common/worst_cause.h"
#include "plan/diff.h"
#include "plan/pod/config.h"
#include "plan/queue/backlog.h"
#include "plan/recreate/stop.h"
#include "plan/root_cause.h"
#include "plan/workers/backlog.h"
#include "plan/workers/http.h"
#include "plan/workers/scaling.h"
#include "plan/workers/unattended.h"
#include "plan/workers/workers.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;
using namespace std::chrono_literals;

// One Deployment of the tier, as it is.
struct WorkerPart {
    int64_t wanted = 0;
    int64_t replicas = 0;
    int64_t ready = 0;
    bool serving = false;
    std::string doing;
    std::optional<Cause> cause;
    std::optional<std::chrono::milliseconds> requeueAfter;
};

bool isOf(const api::Worker& worker, const Json& child, const char* kind) {
    const auto* labels = base::at(child, "/metadata/labels");
    return textAt(child, "/kind") == kind && labels != nullptr &&
           labels->value(api::kRoleLabel, "") == worker.name;
}

// A new count raises a Deployment's generation as a new template does. Its controller copies the
// annotations to the current ReplicaSet: where they are equal, no rollout is about to begin.
bool isOnlyScaled(const api::Worker& worker, const Workload& workload) {
    if (workload.upToDate || workload.current == nullptr) {
        return false;
    }
    // A rollout that has just begun also has equal annotations, and still the old pods' counts.
    auto isOlder = [&](const Json* pod) {
        return isOf(worker, *pod, "Pod") && !api::isControlledBy(*pod, *workload.current);
    };
    if (std::any_of(workload.readyPods.begin(), workload.readyPods.end(), isOlder)) {
        return false;
    }
    auto same = [&](const char* annotation) {
        return annotationOf(*workload.deployment, annotation) ==
               annotationOf(*workload.current, annotation);
    };
    // A restart changes only the pod template.
    auto restartOf = [](const Json* object) {
        return base::viewAt(
            *object, "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt");
    };
    return same(kHashAnnotation) && same(kConfigAnnotation) &&
           restartOf(workload.deployment) == restartOf(workload.current);
}

// Without a probe, a pod that crashes soon after each start is ready between two crashes. Returns
// when such a pod has run long enough to be trusted; empty for any other pod.
std::optional<base::WallTime> onProbationUntil(const api::Worker& worker, const Json& pod) {
    const std::chrono::seconds least(worker.health.minReadySeconds);
    const auto status = api::mainContainerStatus(pod);
    const auto& crash = status.lastExit;
    if (!api::isReadyPod(pod) || !status.runningSince || !crash || !crash->startedAt ||
        !crash->finishedAt || *crash->finishedAt - *crash->startedAt >= least) {
        return std::nullopt;
    }
    return *status.runningSince + least;
}

Json asUnready(Json pod) {
    const auto worker = api::mainContainerStatus(pod).name;
    for (auto& container : pod["status"]["containerStatuses"]) {
        if (textAt(container, "/name") == worker) {
            container["ready"] = false;
        }
    }
    for (auto& condition : pod["status"]["conditions"]) {
        if (textAt(condition, "/type") == "Ready") {
            condition["status"] = "False";
        }
    }
    return pod;
}

// The worker's objects with both corrections. `copies` owns those that were changed.
Workload correctedWorkload(const ScalableApp& app, const api::Worker& worker,
                           const Observed& observed, std::list<Json>& copies, WorkerPart& part) {
    auto children = childrenOf(observed, kWorkersTier);
    auto seen = workloadOf(workerName(app, worker), children);
    part.ready = countAt(seen.deployment, "/status/readyReplicas");
    for (auto& child : children) {
        if (child == seen.deployment && isOnlyScaled(worker, seen)) {
            auto& copy = copies.emplace_back(*child);
            copy["status"]["observedGeneration"] = countAt(child, "/metadata/generation");
            child = &copy;
        } else if (isOf(worker, *child, "Pod")) {
            auto until = onProbationUntil(worker, *child);
            if (until && observed.now < *until) {
                child = &copies.emplace_back(asUnready(*child));
                part.ready = std::max<int64_t>(part.ready - 1, 0);
                sooner(part.requeueAfter, untilAfter(*until, observed.now));
            }
        }
    }
    return copies.empty() ? seen : workloadOf(workerName(app, worker), children);
}

// The first release has no old pods to wait for, yet it has to last `minReadySeconds` like any other.
bool isUnproven(const Workload& workload, int64_t wanted, int64_t least) {
    const auto* progressing = api::conditionOf(*workload.deployment, "Progressing");
    return progressing != nullptr && textAt(*progressing, "/reason") != "NewReplicaSetAvailable" &&
           countAt(workload.deployment, "/status/availableReplicas") <
               std::min(wanted, std::max<int64_t>(least, 1));
}

// What the scheduler says of a singleton's replacement would send people to add nodes.
void tellOfOldPod(const std::vector<const Json*>& children, const Observed& observed,
                  WorkerPart& out) {
    constexpr auto kUsualDelay = 30s;
    for (const auto* pod : children) {
        base::WallTime due;
        if (textAt(*pod, "/kind") != "Pod" ||
            !base::parseTime(textAt(*pod, "/metadata/deletionTimestamp"), due)) {
            continue;
        }
        bool late = observed.now >= due + kUsualDelay;
        out.cause = Cause{.reason = kOldPodRemains,
                          .subject = textAt(*pod, "/metadata/name"),
                          .detail = "a singleton starts only after its old pod has ended",
                          .since = "",
                          .starting = !late};
        if (late) {
            out.cause->detail += "; if node " + textAt(*pod, "/spec/nodeName") +
                                 " is off, run: kubectl delete pod --force -n " +
                                 textAt(*pod, "/metadata/namespace") + " " + out.cause->subject;
        } else {
            sooner(out.requeueAfter, untilAfter(due + kUsualDelay, observed.now));
        }
    }
}

// The load may ask for more workers than are ready at any time: only the fewest that the spec asks
// for are waited for. When none of them all gets ready, nothing is worked on.
WorkerPart partOf(const ScalableApp& app, const api::Worker& worker, const Observed& observed) {
    WorkerPart out;
    std::list<Json> copies;
    auto workload = correctedWorkload(app, worker, observed, copies, out);
    int64_t least =
        worker.fixedReplicas().value_or(worker.scaling.external ? 0 : worker.scaling.minReplicas);
    if ((app.maintenance.enabled && !worker.http) ||
        recreateStopsWorker(app, worker.http.has_value())) {
        least = 0;
    }
    out.wanted = countAt(workload.deployment, "/spec/replicas");
    out.replicas = countAt(workload.deployment, "/status/replicas");
    out.cause = rootCause(workload);
    if (workload.deployment == nullptr) {
        tellOfOldPod(droppedSingletons(app, observed), observed, out);
    } else if (worker.singleton && out.wanted > 0 && out.ready == 0) {
        auto pods = childrenOf(observed, kWorkersTier);
        std::erase_if(pods, [&](const Json* child) { return !isOf(worker, *child, "Pod"); });
        tellOfOldPod(pods, observed, out);
    }
    if (out.cause) {
        out.cause->part = worker.name;
        if (out.cause->reason == "NotReady") {
            out.cause->detail += worker.http ? " (`workers[].http`)" : " (`workers[].health`)";
        }
    }
    bool broken = out.wanted > 0 && out.ready == 0 && out.cause && !out.cause->starting;
    least = broken ? std::max<int64_t>(least, 1) : least;
    out.serving = workload.deployment != nullptr && out.ready >= least;
    out.doing = unfinished(workload, out.wanted, out.ready, least);
    if (out.doing.empty() && isUnproven(workload, out.wanted, least)) {
        out.doing = "RollingOut";
    }
    if (auto problem = listProblem(worker, observed)) {
        problem->part = worker.name;
        out.cause = out.cause && !out.cause->starting ? out.cause : problem;
        out.serving = out.serving && out.ready > 0;
        out.doing = out.doing.empty() ? problem->reason : out.doing;
    }
    return out;
}

void warnOfWorkerMaximum(const ScalableApp& app, const api::Worker& worker, int64_t wanted,
                         const Observed& observed, TierState& out) {
    if (!worker.followsBacklog() || wanted < worker.scaling.maxReplicas ||
        !needsMoreThanMaximum(worker.scaling, workerBacklog(app, worker, observed).value_or(0))) {
        return;
    }
    out.warnings.push_back(
        {.reason = "AtMaxReplicas",
         .message = "the backlog of " + worker.name + " needs more than the " +
                    std::to_string(worker.scaling.maxReplicas) +
                    " pods that may run: raise `workers[].scaling.maxReplicas`"});
}

bool follows(const ScalableApp& app) {
    return std::any_of(app.workers.begin(), app.workers.end(), [](const api::Worker& worker) {
        return worker.followsBacklog() && !worker.queue.empty();
    });
}

std::string progressOf(int64_t ready, int64_t wanted, bool blind) {
    std::string out = wanted == 0 ? "no worker runs, no backlog" : countOf(ready, wanted);
    return blind ? out +
                       "; not scaling: no broker reports the backlog; allow the operator's pods to "
                       "reach port " +
                       std::to_string(kBrokerMetricsPort)
                 : out;
}

bool runsSingleton(const Json& child) {
    if (textAt(child, "/kind") != "Pod") {
        return textAt(child, "/spec/strategy/type") == "Recreate";
    }
    const auto& terms = base::arrayAt(
        child, "/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution");
    return isActivePod(child) && std::ranges::any_of(terms, [](const Json& term) {
               return textAt(term, "/topologyKey") == kSingletonDomain;
           });
}

}  // namespace

std::vector<const Json*> droppedSingletons(const ScalableApp& app, const Observed& observed) {
    auto out = childrenOf(observed, kWorkersTier);
    std::erase_if(out, [&](const Json* child) {
        const std::string name = child->at("metadata").at("labels").value(api::kRoleLabel, "");
        return !runsSingleton(*child) ||
               std::ranges::count(app.workers, name, &api::Worker::name) > 0;
    });
    return out;
}

TierState workersState(const ScalableApp& app, const Observed& observed) {
    WorkerPart all;
    all.serving = true;
    TierState out;
    auto& status = out.summary.workers.edit();
    for (const auto& worker : app.workers) {
        auto part = partOf(app, worker, observed);
        const bool shouldConsume = part.ready > 0 && !worker.queue.empty();
        if (auto deaf =
                shouldConsume ? unattendedQueue(app, worker, observed, out) : std::nullopt) {
            keepWorse(part.cause, deaf);
            part.serving = false;
            part.doing = part.doing.empty() ? kNoConsumer : part.doing;
        }
        if (const auto jobs = reportsBacklog(worker, observed)
                                  ? workerBacklog(app, worker, observed)
                                  : std::nullopt) {
            status.backlogs.push_back({.name = worker.name, .jobs = *jobs});
        }
        warnOfWorkerMaximum(app, worker, part.wanted, observed, out);
        sooner(all.requeueAfter, part.requeueAfter);
        all.wanted += part.wanted;
        all.replicas += part.replicas;
        all.ready += part.ready;
        all.serving = all.serving && part.serving;
        all.doing = all.doing.empty() ? part.doing : all.doing;
        keepWorse(out.cause, part.cause);
    }
    out.serving = all.serving;
    out.settled = all.doing.empty();
    out.progress = progressOf(all.ready, all.wanted, follows(app) && brokersAreSilent(observed));
    if (app.maintenance.enabled && all.wanted == 0) {
        out.progress = "scaled to zero for maintenance";
    } else if (recreateStopsWorker(app, false) && all.wanted == 0) {
        out.progress = "stopped for the release";
    }
    out.doing = all.doing;
    status.replicas = all.replicas;
    status.ready = all.ready;
    status.summary = std::format("{}/{}", all.ready, all.wanted);
    if (all.doing == "RollingOut" && all.wanted > 0 && all.ready >= all.wanted) {
        out.progress += "; new pods must stay ready for `workers[].health.minReadySeconds`";
    }
    sooner(out.requeueAfter, all.requeueAfter);
    reportHttpWorkers(app, observed, out);
    warnOfMissingRequests(observed, kWorkersTier, "workers[].resources", out);
    return out;
}

}  // namespace plan
