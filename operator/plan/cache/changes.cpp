#include "plan/cache/changes.h"

#include <algorithm>

#include "api/pod.h"
#include "plan/cache/job_safety.h"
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

bool hasDataInEmptyDir(const Json* pod) {
    return std::ranges::any_of(base::arrayAt(*pod, "/spec/volumes"), [](const Json& volume) {
        return base::viewAt(volume, "/name") == "data" && volume.contains("emptyDir");
    });
}

// The data reaches a PVC only by replication, so a single member has company until then.
bool copiesDataToVolumes(const CacheSet& set, const Observed& observed) {
    const auto pods = podsOf(set, observed);
    return isGainingVolumes(set, observed) || awaitsSuccessor(set, observed) ||
           (set.persistent && !set.lacksVolumes && pods.size() > 1 &&
            std::ranges::any_of(pods, hasDataInEmptyDir));
}

// The StatefulSet controller fails to add the PVC to the running first member, and then creates no
// further pod. Returns that member. Null: nothing blocks the controller.
const Json* memberThatBlocksController(const CacheSet& set, const SetView& view) {
    const auto first = std::ranges::find_if(view.pods, [&](const Json* pod) {
        return base::viewAt(*pod, "/metadata/name") == memberName(set, 0);
    });
    return set.persistent && !set.lacksVolumes && first != view.pods.end() &&
                   hasDataInEmptyDir(*first)
               ? *first
               : nullptr;
}

}  // namespace

std::vector<CacheSet> runningCacheSets(const api::ScalableApp& app, const Observed& observed) {
    auto out = cacheSets(app);
    for (auto& set : out) {
        const auto* there = statefulSetOf(set, observed);
        if (there == nullptr) {
            continue;
        }
        if (base::arrayAt(*there, "/spec/volumeClaimTemplates").empty()) {
            set.lacksVolumes = set.holdsJobs && set.persistent;
        } else {
            set.persistent = app.cache->persistence != api::CachePersistence::None;
        }
    }
    return out;
}

bool isGainingVolumes(const CacheSet& set, const Observed& observed) {
    const auto* there = statefulSetOf(set, observed);
    return set.lacksVolumes && there != nullptr && !predatesJobSafety(*there);
}

bool awaitsSuccessor(const CacheSet& set, const Observed& observed) {
    return statefulSetOf(set, observed) == nullptr && !successionOf(set, observed).empty();
}

CacheSet scaleStep(const CacheSet& asked, const Observed& observed) {
    if (copiesDataToVolumes(asked, observed)) {
        CacheSet three = asked;
        three.members = three.replicas = 3;
        return three;
    }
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
    const bool isComplete = complete(set, observed);
    if (isComplete && isGainingVolumes(set, observed)) {
        return successionOf(set, observed).empty() ? std::vector<const Json*>()
                                                   : std::vector{view.statefulSet};
    }
    const auto roles = viewOf(set, observed);
    const auto* blocker = memberThatBlocksController(set, view);
    const auto rank = [&](const Json& pod) {
        return &pod == blocker ? -1 : base::viewAt(pod, "/metadata/name") == roles.primary ? 1 : 0;
    };
    // A missing member does not return before the blocker has gone, so one copy has to do.
    const bool unblocks = blocker != nullptr && view.pods.size() == 2 &&
                          readyPodsOf(view.pods).size() == 2 && roles.replicas > 0;
    const auto* next = nextOutdated(
        view, {.healthy = isComplete || unblocks, .rank = rank, .losesNothing = isIdle});
    return next == nullptr ? std::vector<const Json*>() : std::vector{next};
}

}  // namespace plan
