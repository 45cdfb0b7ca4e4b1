#include "plan/common/rollout.h"

#include <algorithm>
#include <set>

#include "api/object.h"
#include "api/pod.h"
#include "plan/common/web_groups.h"

namespace plan {
namespace {

using base::Json;

// The one place that all ready pods are in; empty: several, one pod only, or not known.
template <typename PlaceOf>
std::string onlyPlace(const std::vector<const Json*>& pods, PlaceOf placeOf) {
    std::set<std::string> places;
    for (const auto* pod : pods) {
        places.insert(placeOf(*pod));
    }
    return pods.size() > 1 && places.size() == 1 ? *places.begin() : "";
}

std::string nodeOfPod(const Json& pod) {
    return base::stringAt(pod, "/spec/nodeName").value_or("");
}

// Named by us, or by the API server (which labels pods with their node's zone since 1.35).
std::string zoneOfPod(const Json& pod) {
    std::string ours = zoneOf(pod);
    return ours.empty()
               ? base::stringAt(pod, "/metadata/labels/topology.kubernetes.io~1zone").value_or("")
               : ours;
}

}  // namespace

int64_t countAt(const Json* object, const char* pointer) {
    return object == nullptr ? 0 : base::intAt(*object, pointer).value_or(0);
}

bool hasOnlyCurrentPods(const Json& deployment) {
    const auto count = [&](const char* pointer) { return countAt(&deployment, pointer); };
    return count("/status/observedGeneration") >= count("/metadata/generation") &&
           count("/status/updatedReplicas") == count("/status/replicas");
}

bool hasRolledOutTo(const Json& deployment, int64_t pods) {
    return hasOnlyCurrentPods(deployment) && countAt(&deployment, "/status/replicas") >= pods &&
           countAt(&deployment, "/status/availableReplicas") >= pods;
}

bool hasEndedRollout(const Json& deployment) {
    const auto* progressing = api::conditionOf(deployment, "Progressing");
    const bool hasCompleted =
        progressing != nullptr && base::viewAt(*progressing, "/reason") == "NewReplicaSetAvailable";
    return hasRolledOutTo(
        deployment,
        hasCompleted ? 0 : std::min<int64_t>(countAt(&deployment, "/spec/replicas"), 1));
}

std::string countOf(int64_t ready, int64_t wanted) {
    std::string text = std::to_string(std::min(ready, wanted)) + " of " + std::to_string(wanted) +
                       (wanted == 1 ? " pod ready" : " pods ready");
    if (ready > wanted) {
        text += ", " + std::to_string(ready - wanted) + " more for now";
    }
    return text;
}

// What is left to do; empty: nothing.
std::string unfinished(const Workload& workload, int64_t wanted, int64_t available, int64_t least) {
    const auto* deployment = workload.deployment;
    if (!workload.upToDate) {
        return "Creating";
    }
    int64_t all = countAt(deployment, "/status/replicas");
    int64_t updated = countAt(deployment, "/status/updatedReplicas");
    // Pods of an older revision, or too few of this one for the capacity asked for.
    if (all > updated || updated < std::min(wanted, least)) {
        return "RollingOut";
    }
    return available < least ? "WaitingForPods" : "";
}

std::vector<const Json*> readyPodsOf(const std::vector<const Json*>& children) {
    std::vector<const Json*> out;
    for (const auto* child : children) {
        if (base::stringAt(*child, "/kind") == "Pod" && api::isReadyPod(*child)) {
            out.push_back(child);
        }
    }
    return out;
}

std::vector<SinglePoint> sharedPlaces(const char* tier, const std::vector<const Json*>& readyPods) {
    std::string node = onlyPlace(readyPods, nodeOfPod);
    if (!node.empty()) {
        return {{tier, "node " + node,
                 "all ready pods run on it; add another node with room for a pod"}};
    }
    std::string zone = onlyPlace(readyPods, zoneOfPod);
    if (!zone.empty()) {
        return {{tier, "all replicas in zone " + zone,
                 "nothing serves while the zone is down; add a second one to `zones`, or add nodes "
                 "in another zone"}};
    }
    return {};
}

std::optional<Hop> hopByCondition(const HopEvidence& seen, const char* tier,
                                  const char* condition) {
    const auto* state = api::findCondition(seen.status.conditions, condition);
    if (state == nullptr) {
        return std::nullopt;
    }
    const auto summary = seen.status.podCounts()[tier].summary;
    return Hop{.name = tier,
               .detail = (summary.empty() ? "none" : summary) + " ready",
               .works = state->status == api::kTrue};
}

}  // namespace plan
