#include "plan/web/scaling_warnings.h"

#include <algorithm>
#include <chrono>
#include <string>

#include "api/object.h"
#include "api/pod.h"
#include "plan/capacity.h"
#include "plan/common/children.h"
#include "plan/common/rollout.h"
#include "plan/pod/web_pods.h"
#include "plan/web/floor.h"

namespace plan {
namespace {

// The default of the controller manager's --horizontal-pod-autoscaler-cpu-initialization-period.
constexpr std::chrono::minutes kCpuInitializationPeriod{5};

bool cpuNeedsMorePods(const Observed& observed) {
    return std::ranges::any_of(childrenOf(observed, kWebTier), [](const base::Json* child) {
        return api::hasCondition(*child, "ScalingLimited") &&
               base::viewAt(*api::conditionOf(*child, "ScalingLimited"), "/reason") ==
                   "TooManyReplicas";
    });
}

// Warns of limits on the number of web pods. The messages omit the current load, because changing
// numbers would cause a status write at every reconcile.
void warnOfPodLimits(const api::ScalableApp& app, const Observed& observed, int64_t wanted,
                     TierState& out) {
    if (const auto limit = exceededPodLimit(app)) {
        out.warnings.push_back({.reason = kNoRoomForPods, .message = limit->text(app)});
    }
    if (app.web.autoscaling && wanted >= app.web.mostReplicas() &&
        (cpuNeedsMorePods(observed) || requestsNeedMorePods(app, observed))) {
        out.warnings.push_back(
            {.reason = "AtMaxReplicas",
             .message = "the load needs more than the " + std::to_string(app.web.mostReplicas()) +
                        " pods that may run: raise `web.autoscaling.maxReplicas`"});
    }
}

// Returns whether a recently started pod was ready, and now fails its probe without having
// restarted.
bool isYoungAndFailsItsProbe(const base::Json& pod, base::WallTime now) {
    const auto container = api::mainContainerStatus(pod);
    const auto changedAt = api::readinessChangedAt(pod);
    return !api::isDeleting(pod) && !container.ready && container.runningSince && changedAt &&
           *changedAt > *container.runningSince &&
           now - *container.runningSince < kCpuInitializationPeriod;
}

void warnOfUnmeasuredPods(const api::ScalableApp& app, const Observed& observed, TierState& out) {
    if (!app.web.autoscaling || app.scalesByRequests()) {
        return;
    }
    const auto children = childrenOf(observed, kWebTier);
    const auto failing = std::ranges::count_if(children, [&](const base::Json* child) {
        return base::viewAt(*child, "/kind") == "Pod" &&
               isYoungAndFailsItsProbe(*child, observed.now);
    });
    if (failing > 0 && failing >= std::ssize(readyPodsOf(children))) {
        out.warnings.push_back(
            {.reason = "LoadNotMeasured",
             .message = "scaling by CPU cannot see the load, because the autoscaler ignores young "
                        "pods that fail their readiness probe; if they are overloaded, set "
                        "`web.autoscaling.targetConcurrentRequests`"});
    }
}

}  // namespace

void warnOfScaling(const api::ScalableApp& app, const Observed& observed, int64_t wanted,
                   TierState& out) {
    warnOfPodLimits(app, observed, wanted, out);
    warnOfUnmeasuredPods(app, observed, out);
}

}  // namespace plan
