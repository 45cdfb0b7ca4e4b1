#include "plan/cache/changes.h"

#include <algorithm>

#include "plan/diff.h"
#include "plan/root_cause.h"

namespace plan {
namespace {

using base::Json;

// All are there and have the same data: one of them can go.
bool complete(const CacheSet& set, const Observed& observed) {
    auto pods = podsOf(set, observed);
    bool ready =
        std::all_of(pods.begin(), pods.end(), [](const Json* pod) { return isReadyPod(*pod); });
    return ready && pods.size() == static_cast<size_t>(set.replicas) &&
           (set.replicas == 1 || viewOf(set, observed).replicas >= set.replicas - 1);
}

// It has nothing in memory that could be lost.
bool isIdle(const Json& pod) {
    for (const auto& container : base::arrayAt(pod, "/status/containerStatuses")) {
        if (base::textAt(container, "/name") == "redis" &&
            base::at(container, "/state/running") != nullptr) {
            return false;
        }
    }
    return true;
}

}  // namespace

CacheSet scaleStep(const CacheSet& asked, const Observed& observed) {
    const auto* there = statefulSetOf(asked, observed);
    int64_t replicas = there == nullptr ? 0 : base::intAt(*there, "/spec/replicas").value_or(0);
    if (asked.members > 1 || replicas <= 1) {
        return asked;
    }
    // The last ones go first, each after it has handed over: the first one has all data in the end.
    CacheSet out = asked;
    out.members = 3;
    out.replicas = replicas;
    if (!complete(out, observed)) {
        return out;
    }
    --out.replicas;
    return out.replicas == 1 ? asked : out;
}

const Json* nextReplaced(const CacheSet& set, const Json& wanted, const Observed& observed) {
    const auto view = observeSet(memberSetOf(set), observed);
    bool leaving = std::any_of(view.pods.begin(), view.pods.end(), [](const Json* pod) {
        return base::at(*pod, "/metadata/deletionTimestamp") != nullptr;
    });
    if (view.statefulSet == nullptr || leaving || differs(wanted, *view.statefulSet)) {
        return nullptr;
    }
    auto primaryLast = [primary = viewOf(set, observed).primary](const Json& pod) {
        return base::textAt(pod, "/metadata/name") == primary ? 1 : 0;
    };
    return nextOutdated(
        view, {.healthy = complete(set, observed), .rank = primaryLast, .losesNothing = isIdle});
}

}  // namespace plan
