#include "plan/progress.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string_view>

#include "api/object.h"
#include "api/pod.h"
#include "api/release_entry.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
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

// Kubernetes does not say when a pod first became ready. One that flaps gets no further than this.
Moment firstReadiness(const Json& pod, std::chrono::seconds deadline) {
    const auto created = creationOf(pod);
    return created && api::isReadyPod(pod)
               ? std::min(api::readinessChangedAt(pod), Moment(*created + deadline))
               : std::nullopt;
}

// Other tiers wait for servers and migrations. An autoscaler may add other pods at any time, so
// those are progress only in their own tier.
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
    return out;
}

// The step is the start of the pod that has waited longest, if a pod waits.
Moment beginOfOwnStep(const Observed& observed, const char* tier, std::chrono::seconds deadline) {
    Moment waitsSince;
    Moment lastReady;
    for (const char* kind : {"Deployment", "StatefulSet"}) {
        for (const auto& workload : workloadsIn(observed, tier, kind)) {
            for (const auto* pod : workload.pods) {
                lastReady = std::max(lastReady, firstReadiness(*pod, deadline));
                if (!api::isReadyPod(*pod)) {
                    waitsSince = std::min(waitsSince ? waitsSince : observed.now, creationOf(*pod));
                }
            }
        }
    }
    return waitsSince ? waitsSince : lastReady;
}

// A release adds such a server, so its entry has not ended.
bool awaitsFirstStartOfServer(const api::ScalableApp& app, const Observed& observed,
                              const std::vector<TierReport>& reports) {
    const auto& history = app.remembered.release.history;
    if (!history.empty() && !api::releaseServedAt(history.back()).empty()) {
        return false;
    }
    return std::ranges::any_of(reports, [&](const TierReport& report) {
        const auto& state = report.state;
        const auto* before = api::findCondition(app.conditions, report.tier->condition);
        base::WallTime downSince = observed.now;
        if (report.tier->bindings == nullptr || state.serving ||
            (state.cause && !state.cause->starting) ||
            (before != nullptr && (before->status == api::kTrue ||
                                   !base::parseTime(before->lastTransitionTime, downSince)))) {
            return false;
        }
        // The condition of a tier that has never served is no younger than its servers.
        return std::ranges::any_of(
            workloadsIn(observed, report.tier->name, "StatefulSet"), [&](const Workload& servers) {
                return creationOf(*servers.deployment) >= downSince - std::chrono::seconds(2);
            });
    });
}

// A terminating pod still counts against the quota. The ReplicaSet doubles its pause with each
// refusal, so it tries again within as long as that pod took. Empty: the quota has no such room.
Moment endOfQuotaWait(const Observed& observed, const char* tier, const Cause& cause) {
    constexpr std::chrono::seconds kRetryMargin{5};
    base::WallTime since;
    if (!base::parseTime(cause.since, since)) {
        return std::nullopt;
    }
    for (const auto& workload : workloadsIn(observed, tier, "Deployment")) {
        const auto& deployment = *workload.deployment;
        if (!hasOnlyCurrentPods(deployment) &&
            std::ranges::any_of(workload.pods,
                                [](const Json* pod) { return api::isReadyPod(*pod); })) {
            const std::chrono::seconds grace(
                countAt(&deployment, "/spec/template/spec/terminationGracePeriodSeconds"));
            return since + 2 * grace + kRetryMargin;
        }
    }
    return std::nullopt;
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

}  // namespace

void excusePassingFailures(const api::ScalableApp& app, const Observed& observed,
                           std::vector<TierReport>& reports) {
    for (auto& report : reports) {
        auto& cause = report.state.cause;
        if (cause && cause->reason == "QuotaExceeded" && cause->needsHelp) {
            excuseQuota(observed, report.tier->name, *cause, report.state);
        } else if (cause && cause->reason == "CrashLoopBackOff" && runsRelease(*report.tier) &&
                   awaitsFirstStartOfServer(app, observed, reports)) {
            cause->starting = true;
        }
    }
}

void dateProgress(const api::ScalableApp& app, const Observed& observed,
                  std::vector<TierReport>& reports) {
    if (std::ranges::all_of(reports, [](const TierReport& one) { return one.state.settled; })) {
        return;
    }
    const std::chrono::seconds deadline(app.progressDeadlineSeconds);
    const auto shared = lastSharedStep(observed, deadline);
    for (auto& report : reports) {
        if (!report.state.settled) {
            report.stepBeganAt =
                std::max(shared, beginOfOwnStep(observed, report.tier->name, deadline));
        }
    }
}

}  // namespace plan
