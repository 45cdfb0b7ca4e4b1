// The rules of Kubernetes that both simulated clusters follow: Simulation, which only counts pods,
// and ModelCluster, which has them as objects.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "api/condition.h"
#include "base/clock.h"
#include "base/json.h"

namespace plan_test::kubernetes {

inline constexpr const char* kRevision = "deployment.kubernetes.io/revision";

// ---- The API server

inline base::Json created(base::Json object, const std::string& uid) {
    object["metadata"]["uid"] = uid;
    object["metadata"]["generation"] = 1;
    if (base::viewAt(object, "/kind") == "Deployment") {
        object["spec"].emplace("replicas", 1);
    }
    return object;
}

// An apply keeps the fields that others own.
inline base::Json applied(base::Json intent, const base::Json& present) {
    for (const char* kept :
         {"/metadata/uid", "/metadata/creationTimestamp", "/status",
          "/metadata/annotations/deployment.kubernetes.io~1revision",
          "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt",
          "/spec/replicas"}) {
        if (base::at(present, kept) != nullptr && base::at(intent, kept) == nullptr) {
            intent[base::Json::json_pointer(kept)] = *base::at(present, kept);
        }
    }
    intent["metadata"]["generation"] = base::intAt(present, "/metadata/generation").value_or(0) + 1;
    return intent;
}

// ---- Controllers

inline base::Json referenceToController(const base::Json& owner) {
    return base::Json::array({{{"kind", owner.at("kind")},
                               {"name", owner.at("metadata").at("name")},
                               {"uid", owner.at("metadata").at("uid")},
                               {"controller", true}}});
}

inline base::Json replicaSetOf(const base::Json& deployment, const std::string& name,
                               int64_t revision) {
    base::Json out{
        {"apiVersion", "apps/v1"}, {"kind", "ReplicaSet"}, {"metadata", deployment.at("metadata")}};
    out["metadata"]["name"] = name;
    out["metadata"]["annotations"][kRevision] = std::to_string(revision);
    out["metadata"]["ownerReferences"] = referenceToController(deployment);
    return out;
}

struct PodCounts {
    int64_t all = 0;
    int64_t updated = 0;
    int64_t ready = 0;
};

// Of a Deployment or a StatefulSet.
inline base::Json workloadStatus(const base::Json& workload, const PodCounts& pods) {
    return {{"observedGeneration", workload.at("metadata").at("generation")},
            {"replicas", pods.all},
            {"updatedReplicas", pods.updated},
            {"readyReplicas", pods.ready},
            {"availableReplicas", pods.ready}};
}

// A rollout that was complete once stays so, whatever happens to its pods.
inline base::Json deploymentStatus(const base::Json& deployment, const PodCounts& pods,
                                   base::WallTime now) {
    const auto before = api::parseConditions(base::arrayAt(deployment, "/status/conditions"));
    const auto* available = api::findCondition(before, "Available");
    const auto* progressing = api::findCondition(before, "Progressing");
    const bool whole = pods.ready >= base::intAt(deployment, "/spec/replicas").value_or(1);
    const char* status = whole ? "True" : "False";
    const bool same = available != nullptr && available->status == status;
    const bool complete =
        pods.all == pods.updated &&
        (whole || (progressing != nullptr && progressing->reason == "NewReplicaSetAvailable"));
    auto out = workloadStatus(deployment, pods);
    out["conditions"] = base::Json::array(
        {{{"type", "Available"},
          {"status", status},
          {"lastTransitionTime", same ? available->lastTransitionTime : base::formatTime(now)}},
         {{"type", "Progressing"},
          {"status", "True"},
          {"reason", complete ? "NewReplicaSetAvailable" : "ReplicaSetUpdated"}}});
    return out;
}

// `needed` is what the load asks for. Zero pods switch an autoscaler off.
inline int64_t autoscaledReplicas(const base::Json& autoscaler, const base::Json& deployment,
                                  int64_t needed) {
    const auto& bounds = autoscaler.at("spec");
    return base::intAt(deployment, "/spec/replicas") == 0
               ? 0
               : std::clamp(needed, bounds.at("minReplicas").get<int64_t>(),
                            bounds.at("maxReplicas").get<int64_t>());
}

}  // namespace plan_test::kubernetes
