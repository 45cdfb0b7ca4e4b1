#include "plan/progress.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string_view>

#include "api/object.h"
#include "api/pod.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
#include "plan/common/worker_routes.h"
#include "plan/pod/web_pods.h"
#include "plan/recreate/record.h"
#include "plan/release/candidate.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using base::Json;
using Moment = std::optional<base::WallTime>;  // empty is earlier than any time

Moment momentAt(const Json& object, const char* pointer) {
    base::WallTime out;
    return base::parseTime(base::textAt(object, pointer), out) ? Moment(out) : std::nullopt;
}

Moment creationOf(const Json& object) {
    return momentAt(object, "/metadata/creationTimestamp");
}

std::vector<Workload> workloadsIn(const Observed& observed, const char* tier,
                                  std::string_view kind) {
    const auto children = childrenOf(observed, tier);
    std::vector<Workload> out;
    for (const auto* child : children) {
        if (base::viewAt(*child, "/kind") == kind) {
            out.push_back(workloadOf(base::textAt(*child, "/metadata/name"), children));
        }
    }
    return out;
}

// Estimates when a pod first became ready, which Kubernetes does not record. The result is capped
// at the pod's creation plus the deadline, so that a flapping pod does not keep making progress.
Moment firstReadiness(const Json& pod, std::chrono::seconds deadline) {
    const auto created = creationOf(pod);
    return created && api::isReadyPod(pod)
               ? std::min(api::readinessChangedAt(pod), Moment(*created + deadline))
               : std::nullopt;
}

// Returns the time of the last progress that counts for all tiers, which wait for servers and
// migrations. Other pods count only in their own tier, because an autoscaler may add them at any
// time.
Moment lastSharedStep(const Observed& observed, std::chrono::seconds deadline) {
    Moment out;
    for (const auto& child : observed.children) {
        if (base::viewAt(child, "/kind") == "Pod" &&
            api::controllerOf(child).kind == "StatefulSet") {
            out = std::max(out, firstReadiness(child, deadline));
        }
    }
    for (const auto* job : jobsOf(observed, kMigrationTier)) {
        if (const auto* complete = endedAs(*job, "Complete")) {
            out = std::max(out, momentAt(*complete, "/lastTransitionTime"));
        }
    }
    base::WallTime stopped;
    return base::parseTime(recreateRecordIn(observed).stoppedAt, stopped)
               ? std::max(out, Moment(stopped))
               : out;
}

// Returns how much longer than the progress deadline a pod may take to start. Only a raised
// `startupSeconds` counts, because the default says nothing about the program.
std::chrono::seconds furtherStartupTime(const api::ScalableApp& app, const Json& workload) {
    const auto beyondDeadline = [&]<class Health>(const Health& health) {
        const bool isRaised =
            health.startupSeconds > std::max(Health().startupSeconds, app.progressDeadlineSeconds);
        return std::chrono::seconds(isRaised ? health.startupSeconds - app.progressDeadlineSeconds
                                             : 0);
    };
    if (tierOf(workload) == kWebTier || tierOf(workload) == kCanaryTier) {
        return beyondDeadline(app.web.health);
    }
    const auto worker = std::ranges::find_if(app.workers, [&](const api::Worker& one) {
        return base::viewAt(workload, "/metadata/name") == workerName(app, one.name);
    });
    return worker == app.workers.end() ? std::chrono::seconds(0) : beyondDeadline(worker->health);
}

// Returns when the tier's terminating pods must be gone. A singleton's successor waits until then.
Moment endOfGracePeriods(const Observed& observed, const char* tier) {
    Moment out;
    for (const auto* child : childrenOf(observed, tier)) {
        if (base::viewAt(*child, "/kind") == "Pod" && mayRun(*child, observed.now)) {
            out = std::max(out, momentAt(*child, "/metadata/deletionTimestamp"));
        }
    }
    return out;
}

// Returns the last progress of any Deployment's rollout, as Kubernetes records it. Pods that an
// autoscaler adds do not change that time.
Moment lastStepOfRollouts(const Observed& observed) {
    Moment out;
    for (const auto& child : observed.children) {
        const auto* progress = base::viewAt(child, "/kind") == "Deployment"
                                   ? api::conditionOf(child, "Progressing")
                                   : nullptr;
        if (progress != nullptr && base::viewAt(*progress, "/status") == api::kTrue) {
            out = std::max(out, momentAt(*progress, "/lastUpdateTime"));
        }
    }
    return out;
}

// Returns when the tier's current step began: the start of the pod that has waited longest. Without
// such a pod, the tier may be waiting for another tier, as a new zone waits for the load balancers.
Moment beginOfOwnStep(const api::ScalableApp& app, const Observed& observed, const char* tier) {
    const std::chrono::seconds deadline(app.progressDeadlineSeconds);
    Moment waitsSince;
    Moment lastReady;
    for (const char* kind : {"Deployment", "StatefulSet"}) {
        for (const auto& workload : workloadsIn(observed, tier, kind)) {
            for (const auto* pod : workload.pods) {
                lastReady = std::max(lastReady, firstReadiness(*pod, deadline));
                // Only starting pods count. A failing pod is reported as the tier's cause instead,
                // unless its Deployment is being removed.
                if (const auto cause = causeOfPod(*pod); cause && cause->starting) {
                    const auto begin = creationOf(*pod).value_or(base::WallTime()) +
                                       furtherStartupTime(app, *workload.deployment);
                    waitsSince = std::min(waitsSince.value_or(begin), begin);
                }
            }
        }
    }
    return waitsSince ? waitsSince
                      : std::max({lastReady, endOfGracePeriods(observed, tier),
                                  lastStepOfRollouts(observed)});
}

// Whether a server is starting for the first time. Only a release adds such a server, so this is
// false once the latest release has served.
bool awaitsFirstStartOfServer(const api::ScalableApp& app, const Observed& observed,
                              const std::vector<TierReport>& reports) {
    const auto& history = app.status.web->releases;
    if (!history.empty() && history.back().firstServedAt()) {
        return false;
    }
    return std::ranges::any_of(reports, [&](const TierReport& report) {
        const auto& state = report.state;
        const auto* before = api::findCondition(app.status.conditions, report.tier->condition);
        base::WallTime downSince = observed.now;
        if (report.tier->bindings == nullptr || state.serving ||
            (state.cause && !state.cause->starting) ||
            (before != nullptr && (before->status == api::kTrue ||
                                   !base::parseTime(before->lastTransitionTime, downSince)))) {
            return false;
        }
        // If the tier has never served, its condition has not changed since its StatefulSet was
        // created.
        return std::ranges::any_of(
            workloadsIn(observed, report.tier->name, "StatefulSet"), [&](const Workload& servers) {
                return creationOf(*servers.deployment) >= downSince - std::chrono::seconds(2);
            });
    });
}

// Returns until when a refusal by a quota may still resolve itself. A terminating pod counts
// against the quota, and the ReplicaSet doubles its backoff with each refusal, so it retries at the
// latest after twice the pod's grace period.
Moment endOfQuotaWait(const Observed& observed, const char* tier, const Cause& cause) {
    constexpr std::chrono::seconds kRetryMargin{5};
    // One retry is always awaited, because a pod may have ended between the refusal and this plan.
    constexpr std::chrono::seconds kFirstRetry{2};
    base::WallTime since;
    if (!base::parseTime(cause.since, since)) {
        return std::nullopt;
    }
    for (const auto& workload : workloadsIn(observed, tier, "Deployment")) {
        const auto& deployment = *workload.deployment;
        const auto oldPods = countAt(&deployment, "/status/replicas") -
                             countAt(&deployment, "/status/updatedReplicas");
        if (oldPods > 0 && oldPods < countAt(&deployment, "/spec/replicas") &&
            std::ranges::any_of(workload.pods,
                                [](const Json* pod) { return api::isReadyPod(*pod); })) {
            const std::chrono::seconds grace(
                countAt(&deployment, "/spec/template/spec/terminationGracePeriodSeconds"));
            return since + 2 * grace + kRetryMargin;
        }
    }
    return since + kFirstRetry;
}

bool hasTerminatingPod(const Observed& observed, const char* tier) {
    return std::ranges::any_of(childrenOf(observed, tier), [&](const Json* child) {
        return base::viewAt(*child, "/kind") == "Pod" && api::isDeleting(*child) &&
               mayRun(*child, observed.now);
    });
}

void excuseQuota(const Observed& observed, const char* tier, Cause& cause, TierState& state) {
    const auto end = endOfQuotaWait(observed, tier, cause);
    if (end > observed.now) {
        sooner(state.requeueAfter, untilAfter(end.value_or(observed.now), observed.now));
    }
    cause.needsHelp = end <= observed.now && !hasTerminatingPod(observed, tier);
}

bool isOfOutdatedServer(const Observed& observed, const TierReport& report, const Cause& cause) {
    const auto* pod = findChild(observed, "Pod", cause.pod);
    if (pod == nullptr || api::controllerOf(*pod).kind != "StatefulSet") {
        return false;
    }
    const auto* servers =
        findChild(observed, "StatefulSet", std::string(api::controllerOf(*pod).name));
    return servers != nullptr &&
           (!report.podsAreApplied ||
            countAt(servers, "/status/observedGeneration") <
                countAt(servers, "/metadata/generation") ||
            base::viewAt(*servers, "/status/updateRevision") !=
                base::viewAt(*pod, "/metadata/labels/controller-revision-hash"));
}

}  // namespace

void markTemporaryFailures(const api::ScalableApp& app, const Observed& observed,
                           std::vector<TierReport>& reports) {
    for (auto& report : reports) {
        auto& cause = report.state.cause;
        if (cause && !report.isRefused && isOfOutdatedServer(observed, report, *cause)) {
            report.causeIsOutdated = true;
        }
        if (cause && cause->reason == "QuotaExceeded" && cause->needsHelp) {
            excuseQuota(observed, report.tier->name, *cause, report.state);
        } else if (cause && cause->reason == "CrashLoopBackOff" && runsRelease(*report.tier) &&
                   awaitsFirstStartOfServer(app, observed, reports)) {
            cause->starting = true;
        }
    }
}

void recordStepStarts(const api::ScalableApp& app, const Observed& observed,
                      std::vector<TierReport>& reports) {
    if (std::ranges::all_of(reports, [](const TierReport& one) { return one.state.settled; })) {
        return;
    }
    const std::chrono::seconds deadline(app.progressDeadlineSeconds);
    const auto shared = lastSharedStep(observed, deadline);
    for (auto& report : reports) {
        if (!report.state.settled) {
            report.stepBeganAt =
                std::max({shared, beginOfOwnStep(app, observed, report.tier->name),
                          report.causeIsOutdated ? lastStepOfRollouts(observed) : std::nullopt});
        }
    }
}

}  // namespace plan
