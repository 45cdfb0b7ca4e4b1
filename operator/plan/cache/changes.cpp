#include "plan/cache/changes.h"

#include <algorithm>

#include "api/pod.h"
#include "plan/common/annotations.h"
#include "plan/common/rollout.h"
#include "plan/diff.h"
#include "plan/root_cause.h"

namespace plan {
namespace {

using base::Json;

// On the StatefulSet, from the first step of a scale-down until the PVCs are deleted.
constexpr const char* kRemovesMembers = "scalableapp.dev/removes-members";

// Empty for a single member.
std::string peersInTemplate(const Json& statefulSet) {
    const auto* pod = base::at(statefulSet, "/spec/template");
    return pod == nullptr ? "" : podVariable(*pod, "MEMBERS").value_or("");
}

// All are there and have the same data: one of them can go.
bool complete(const CacheSet& set, const Observed& observed) {
    auto pods = podsOf(set, observed);
    bool ready = std::all_of(pods.begin(), pods.end(),
                             [](const Json* pod) { return api::isReadyPod(*pod); });
    return ready && pods.size() == static_cast<size_t>(set.replicas) &&
           (set.replicas == 1 || viewOf(set, observed).replicas >= set.replicas - 1);
}

// It has nothing in memory that could be lost.
bool isIdle(const Json& pod) {
    return !api::containerStatus(pod, "redis").running;
}

}  // namespace

CacheSet scaleStep(const CacheSet& asked, const Observed& observed) {
    const auto* there = statefulSetOf(asked, observed);
    if (asked.members > 1 || there == nullptr || peersInTemplate(*there).empty()) {
        return asked;
    }
    // The last ones go first, each after it has handed over: the first one has all data in the end.
    CacheSet out = asked;
    out.members = 3;
    // After someone else has scaled the set down, any of the volumes may have the newest data.
    const int64_t replicas = countAt(there, "/spec/replicas");
    out.replicas = replicas == 2 ? replicas : out.members;
    if (replicas != out.replicas || !complete(out, observed)) {
        return out;
    }
    --out.replicas;
    return out.replicas == 1 ? asked : out;
}

std::vector<const Json*> claimsOfRemovedMembers(const CacheSet& asked, Json& wanted,
                                                const Observed& observed) {
    const auto view = observeSet(memberSetOf(asked), observed);
    if (asked.members > 1 || view.statefulSet == nullptr) {
        return {};
    }
    const bool recorded = !annotationOf(*view.statefulSet, kRemovesMembers).empty();
    if (view.claims.size() > 1 && (recorded || !peersInTemplate(*view.statefulSet).empty())) {
        wanted["metadata"]["annotations"][kRemovesMembers] = "true";
    }
    if (!recorded) {
        return {};
    }
    const int64_t staying =
        std::max(countAt(view.statefulSet, "/spec/replicas"), countAt(&wanted, "/spec/replicas"));
    auto out = view.claims;
    for (int64_t i = 0; i < staying; ++i) {
        std::erase_if(out, [&](const Json* claim) {
            return base::viewAt(*claim, "/metadata/name") == "data-" + memberName(asked, i);
        });
    }
    return out;
}

std::vector<const Json*> nextReplaced(const CacheSet& set, const Json& wanted,
                                      const Observed& observed) {
    const auto view = observeSet(memberSetOf(set), observed);
    bool leaving = std::any_of(view.pods.begin(), view.pods.end(), [](const Json* pod) {
        return base::at(*pod, "/metadata/deletionTimestamp") != nullptr;
    });
    if (view.statefulSet == nullptr || differs(wanted, *view.statefulSet)) {
        return {};
    }
    // Restored Services have new addresses. Members with the old ones never find each other, so
    // there is no healthy set to wait for.
    auto stranded = outdatedMembers(view);
    std::erase_if(stranded, [peers = peersInTemplate(wanted)](const Json* pod) {
        const auto known = podVariable(*pod, "MEMBERS").value_or("");
        return peers.empty() || known.empty() || known == peers;
    });
    if (!stranded.empty() || leaving) {
        return stranded;
    }
    auto primaryLast = [primary = viewOf(set, observed).primary](const Json& pod) {
        return base::textAt(pod, "/metadata/name") == primary ? 1 : 0;
    };
    const auto* next = nextOutdated(
        view, {.healthy = complete(set, observed), .rank = primaryLast, .losesNothing = isIdle});
    return next == nullptr ? std::vector<const Json*>() : std::vector{next};
}

}  // namespace plan
