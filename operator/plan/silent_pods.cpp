#include "plan/silent_pods.h"

#include <algorithm>
#include <chrono>
#include <set>

#include "api/object.h"
#include "base/clock.h"
#include "plan/common/requeue.h"

namespace plan {

void warnOfSilentPods(const std::vector<const base::Json*>& readyPods, const std::string& poll,
                      const Observed& observed, TierState& state) {
    constexpr std::chrono::seconds kToleratedSilence{15};
    const auto prefix = poll + "/";
    std::set<std::string> silent;
    for (const auto* pod : readyPods) {
        const auto name = base::textAt(*pod, "/metadata/name");
        const auto since = observed.silentSince.find(prefix + name);
        if (since == observed.silentSince.end()) {
            continue;
        }
        // Unanswered polls count only from the time when the pod became ready.
        base::WallTime began = since->second;
        const auto* ready = api::conditionOf(*pod, "Ready");
        if (base::WallTime changed;
            ready != nullptr &&
            base::parseTime(base::textAt(*ready, "/lastTransitionTime"), changed)) {
            began = std::max(began, changed);
        }
        if (observed.now < began + kToleratedSilence) {
            sooner(state.requeueAfter, untilAfter(began + kToleratedSilence, observed.now));
        } else {
            silent.insert(name);
        }
    }
    for (const auto& name : silent) {
        state.warnings.push_back(
            {.reason = "PodNotAnswering",
             .message = "the pod " + name +
                        " is ready, but does not answer the operator: delete it if its clients "
                        "hang too; otherwise check its CPU and the NetworkPolicies"});
    }
}

}  // namespace plan
