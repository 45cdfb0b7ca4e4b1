#include "plan/cache/rollout.h"

#include <algorithm>

#include "plan/diff.h"
#include "plan/root_cause.h"
#include "plan/stateful/stateful_set.h"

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

CacheSet nextStep(const CacheSet& asked, const Observed& observed) {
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
    const auto* there = statefulSetOf(set, observed);
    if (there == nullptr || differs(wanted, *there)) {
        return nullptr;
    }
    auto pods = podsOf(set, observed);
    auto outdated = outdatedMembers(*there, pods);
    bool leaving = std::any_of(pods.begin(), pods.end(), [](const Json* pod) {
        return base::at(*pod, "/metadata/deletionTimestamp") != nullptr;
    });
    if (outdated.empty() || leaving) {
        return nullptr;
    }
    // A better template may be what it waits for.
    auto idle = std::find_if(outdated.begin(), outdated.end(),
                             [](const Json* pod) { return isIdle(*pod); });
    if (idle != outdated.end()) {
        return *idle;
    }
    if (!complete(set, observed)) {
        return nullptr;
    }
    auto primary = viewOf(set, observed).primary;
    auto replica = std::find_if(outdated.begin(), outdated.end(), [&](const Json* pod) {
        return base::textAt(*pod, "/metadata/name") != primary;
    });
    return replica == outdated.end() ? outdated.front() : *replica;
}

}  // namespace plan
