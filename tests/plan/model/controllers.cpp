// The controllers of Kubernetes and the kubelet, as far as the planner can tell them apart.
#include <algorithm>
#include <utility>

#include "api/condition.h"
#include "api/object.h"
#include "api/pod.h"
#include "plan/common/annotations.h"
#include "plan/common/requeue.h"
#include "plan/diff.h"
#include "plan/model/model_cluster.h"
#include "plan/recreate/pull.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kRevisionAnnotation = "deployment.kubernetes.io/revision";

int64_t replicasAskedOf(const Stored& workload) {
    return base::intAt(workload.object, "/spec/replicas").value_or(1);
}

std::string keyOfWorkload(const Stored& workload) {
    return textAt(workload.object, "/kind") + "/" + workload.name();
}

Json oneCondition(const char* type, const char* status, const char* reason = "") {
    return Json::array({{{"type", type}, {"status", status}, {"reason", reason}}});
}

Json containerStateFor(PodState state, const std::string& since, const std::string& message) {
    switch (state) {
        case PodState::Pending:
            return {{"waiting", {{"reason", "ContainerCreating"}}}};
        case PodState::NoImage:
            return {{"waiting", {{"reason", "ImagePullBackOff"}, {"message", message}}}};
        case PodState::NoSecret:
            return {{"waiting", {{"reason", "CreateContainerConfigError"}, {"message", message}}}};
        case PodState::Crashing:
            return {{"waiting", {{"reason", "CrashLoopBackOff"}}}};
        case PodState::Succeeded:
        case PodState::Failed:
            return {{"terminated",
                     {{"exitCode", state == PodState::Failed ? 1 : 0},
                      {"finishedAt", since},
                      {"reason", message}}}};
        default:
            return {{"running", {{"startedAt", since}}}};
    }
}

const char* phaseFor(PodState state) {
    return state == PodState::Succeeded ? "Succeeded"
           : state == PodState::Failed  ? "Failed"
           : state == PodState::Ready || state == PodState::Unready || state == PodState::Crashing
               ? "Running"
               : "Pending";
}

Json referenceToController(const Json& owner) {
    return Json::array({{{"kind", owner.at("kind")},
                         {"name", owner.at("metadata").at("name")},
                         {"uid", owner.at("metadata").at("uid")},
                         {"controller", true}}});
}

Json replicaSetOf(const Json& deployment, const std::string& name, int64_t revision) {
    Json out{
        {"apiVersion", "apps/v1"}, {"kind", "ReplicaSet"}, {"metadata", deployment.at("metadata")}};
    out["metadata"]["name"] = name;
    out["metadata"]["annotations"][kRevisionAnnotation] = std::to_string(revision);
    out["metadata"]["ownerReferences"] = referenceToController(deployment);
    return out;
}

struct PodCounts {
    int64_t all = 0;
    int64_t updated = 0;
    int64_t ready = 0;
};

// Of a Deployment or a StatefulSet.
Json workloadStatus(const Json& workload, const PodCounts& pods) {
    return {{"observedGeneration", workload.at("metadata").at("generation")},
            {"replicas", pods.all},
            {"updatedReplicas", pods.updated},
            {"readyReplicas", pods.ready},
            {"availableReplicas", pods.ready}};
}

// A rollout that was complete once stays so, whatever happens to its pods.
Json deploymentStatus(const Json& deployment, const PodCounts& pods, base::WallTime now) {
    const auto before = api::statusIn<api::StatusConditions>(deployment).conditions;
    const auto* available = api::findCondition(before, "Available");
    const auto* progressing = api::findCondition(before, "Progressing");
    const bool whole = pods.ready >= base::intAt(deployment, "/spec/replicas").value_or(1);
    const char* status = whole ? "True" : "False";
    const bool same = available != nullptr && available->status == status;
    const bool complete =
        pods.all == pods.updated &&
        (whole || (progressing != nullptr && progressing->reason == "NewReplicaSetAvailable"));
    auto out = workloadStatus(deployment, pods);
    out["conditions"] = Json::array(
        {{{"type", "Available"},
          {"status", status},
          {"lastTransitionTime", same ? available->lastTransitionTime : base::formatTime(now)}},
         {{"type", "Progressing"},
          {"status", "True"},
          {"reason", complete ? "NewReplicaSetAvailable" : "ReplicaSetUpdated"}}});
    const bool wasComplete =
        progressing != nullptr && progressing->reason == "NewReplicaSetAvailable";
    const bool advances =
        progressing == nullptr ||
        (!wasComplete &&
         (complete || pods.updated > base::intAt(deployment, "/status/updatedReplicas") ||
          pods.ready > base::intAt(deployment, "/status/readyReplicas")));
    out["conditions"][1]["lastUpdateTime"] =
        advances ? base::formatTime(now)
                 : textAt(deployment, "/status/conditions/1/lastUpdateTime");
    return out;
}

PodCounts countPodsOf(const Stored& workload, const std::vector<Stored*>& pods) {
    return {.all = std::ssize(pods),
            .updated = std::ranges::count(pods, workload.revision, &Stored::revision),
            .ready = std::ranges::count_if(pods, &Stored::isReady)};
}

}  // namespace

Stored& ModelCluster::addChild(const Stored& owner, const std::string& kind,
                               const std::string& name, Json object) {
    object["apiVersion"] = "v1";
    object["kind"] = kind;
    object["metadata"]["name"] = name;
    object["metadata"]["namespace"] = "ns";
    object["metadata"]["ownerReferences"] = referenceToController(owner.object);
    return create(std::move(object));
}

Stored& ModelCluster::addPod(const Stored& owner, const Stored& workload, const std::string& name) {
    auto object = workload.object["spec"]["template"];
    object["metadata"]["labels"]["controller-revision-hash"] = workload.revision;
    auto& pod = addChild(owner, "Pod", name, std::move(object));
    pod.workload = keyOfWorkload(workload);
    pod.revision = workload.revision;
    setState(pod, PodState::Pending);
    return pod;
}

// Without those that terminate.
std::vector<Stored*> ModelCluster::podsOf(const Stored& workload) {
    const auto key = keyOfWorkload(workload);
    std::vector<Stored*> out;
    for (auto& [name, pod] : real_["Pod"]) {
        if (!pod.terminating && pod.workload == key) {
            out.push_back(&pod);
        }
    }
    return out;
}

void ModelCluster::terminate(Stored& pod) {
    if (!std::exchange(pod.terminating, true)) {
        set(pod, "/metadata/deletionTimestamp", base::formatTime(now_ + std::chrono::minutes(1)));
    }
}

bool ModelCluster::setState(Stored& pod, PodState state, const std::string& message) {
    if (std::exchange(pod.state, state) == state && pod.object.contains("status")) {
        return false;
    }
    pod.stateSince = now_;
    const auto since = base::formatTime(now_);
    Json status{{"phase", phaseFor(state)},
                {"podIP", "pod-" + pod.name()},
                {"conditions", oneCondition("Ready", state == PodState::Ready ? "True" : "False")}};
    status["conditions"][0]["lastTransitionTime"] = since;
    for (const auto& container : base::arrayAt(pod.object, "/spec/containers")) {
        status["containerStatuses"].push_back(
            {{"name", container["name"]},
             {"image", container["image"]},
             {"ready", state == PodState::Ready},
             {"state", containerStateFor(state, since, message)}});
        if (state == PodState::Crashing) {
            status["containerStatuses"].back().update(
                {{"restartCount", 2},
                 {"lastState", containerStateFor(PodState::Failed, since, "")}});
        }
    }
    pod.object["status"] = std::move(status);
    touch(pod);
    return true;
}

base::WallTime ModelCluster::endOfWait(const Stored& pod) const {
    if (pod.state == PodState::Pending) {
        return pod.stateSince + obstacles.podStart;
    }
    return pod.isReady() && pod.tier() == "migration" ? pod.stateSince + obstacles.migration
                                                      : base::WallTime();
}

std::optional<std::chrono::milliseconds> ModelCluster::timeUntilNextPod() const {
    std::optional<std::chrono::milliseconds> out;
    for (const auto& [name, pod] : all("Pod")) {
        if (endOfWait(pod) > now_) {
            plan::sooner(out, std::chrono::ceil<std::chrono::milliseconds>(endOfWait(pod) - now_));
        }
    }
    return out;
}

bool ModelCluster::runPod(const std::string& name) {
    auto* pod = lookUp("Pod", name);
    if (pod == nullptr || pod->isHandMade) {
        return false;
    }
    if (pod->terminating) {
        erase("Pod", name);
        return true;
    }
    const bool fails = pod->isInAnyOf(broken_) || (!pod->isReady() && pod->isInAnyOf(held_));
    const auto running = fails ? PodState::Unready : PodState::Ready;
    if (pod->state == PodState::Ready || pod->state == PodState::Unready) {
        return setState(*pod, running);
    }
    if (pod->state != PodState::Pending && pod->state != PodState::NoSecret) {
        return false;
    }
    if (base::viewAt(api::mainContainer(pod->object), "/image") == kBrokenImage) {
        return setState(*pod, PodState::NoImage, "Back-off pulling image");
    }
    if (endOfWait(*pod) > now_) {
        return false;
    }
    if (base::viewAt(api::mainContainer(pod->object), "/command/0") == plan::kPullCommand) {
        return setState(*pod, PodState::Failed, "StartError");
    }
    if (base::viewAt(api::mainContainer(pod->object), "/image") == kCrashingImage) {
        const bool isOfJob = pod->workload.starts_with("Job/");
        return setState(*pod, isOfJob ? PodState::Failed : PodState::Crashing);
    }
    // The user's own Secrets all exist.
    for (const auto& secret : secretsInEnvironmentOf(pod->object)) {
        if (secret.starts_with("shop-") && !secrets_.contains(secret)) {
            return setState(*pod, PodState::NoSecret, "secret \"" + secret + "\" not found");
        }
    }
    setState(*pod, running);
    // Patroni labels its pod with the role before it reports it as ready.
    if (pod->tier() == "database") {
        electPrimary();
    }
    return true;
}

// ---- Deployments

// Three writes, in the order of the Deployment controller.
bool ModelCluster::syncReplicaSet(Stored& deployment) {
    const auto name = deployment.name() + "-" + deployment.revision;
    auto* current = lookUp("ReplicaSet", name);
    const auto key = keyOfWorkload(deployment);
    int64_t highest = 0;
    for (const auto& [other, replicas] : real_["ReplicaSet"]) {
        if (replicas.workload == key && other != name) {
            highest = std::max<int64_t>(
                highest, std::stol(plan::annotationOf(replicas.object, kRevisionAnnotation)));
        }
    }
    const int64_t own = current == nullptr
                            ? 0
                            : std::stol(plan::annotationOf(current->object, kRevisionAnnotation));
    const int64_t revision = std::max(own, highest + 1);
    if (current == nullptr) {
        auto object = replicaSetOf(deployment.object, name, revision);
        object["spec"]["template"] = deployment.object["spec"]["template"];
        create(std::move(object)).workload = key;
        return true;
    }
    Json notes = deployment.object["metadata"]["annotations"];
    notes[kRevisionAnnotation] = std::to_string(revision);
    if (plan::differs(notes, current->object["metadata"]["annotations"])) {
        set(*current, "/metadata/annotations", notes);
        return true;
    }
    const bool rollsOut = set(deployment, "/metadata/annotations", notes);
    if (rollsOut && base::at(deployment.object, "/status/conditions") != nullptr) {
        set(deployment, "/status/conditions/1/reason", "ReplicaSetUpdated");
    }
    return rollsOut;
}

// Under a quota the surge is one pod, and the ReplicaSet reports each refusal until it tries again.
bool ModelCluster::quotaAdmitsPod(Stored& deployment) {
    if (!obstacles.tightQuota || deployment.tier() != "web") {
        return true;
    }
    const int64_t room = replicasAskedOf(deployment) + 1;
    if (std::ssize(podsOf(deployment)) >= room) {
        return false;
    }
    const auto key = keyOfWorkload(deployment);
    const bool isFull = std::ranges::count_if(real_["Pod"], [&](const auto& pod) {
                            return pod.second.workload == key;
                        }) >= room;
    if (isFull) {
        deployment.refusedSince = base::formatTime(now_);
    }
    return !isFull;
}

// With a surge of all pods.
bool ModelCluster::syncPods(Stored& deployment) {
    const auto* current = lookUp("ReplicaSet", deployment.name() + "-" + deployment.revision);
    if (current == nullptr) {
        return false;
    }
    const int64_t before = writes_;
    const int64_t wanted = replicasAskedOf(deployment);
    const auto& strategy = deployment.object["spec"]["strategy"];
    const bool recreates = base::viewAt(strategy, "/type") == "Recreate";
    const int64_t least =
        recreates ? 0 : wanted - base::intAt(strategy, "/rollingUpdate/maxUnavailable").value_or(0);
    auto pods = podsOf(deployment);
    std::stable_partition(pods.begin(), pods.end(),
                          [](const Stored* pod) { return !pod->isReady(); });
    auto [all, updated, ready] = countPodsOf(deployment, pods);
    for (auto* pod : pods) {
        const bool isUpdated = pod->revision == deployment.revision;
        if (isUpdated ? updated > wanted : !pod->isReady() || ready > least) {
            ready -= pod->isReady() ? 1 : 0;
            updated -= isUpdated ? 1 : 0;
            terminate(*pod);
        }
    }
    const auto refusedBefore = std::exchange(deployment.refusedSince, "");
    for (; updated < wanted && (!recreates || before == writes_) && quotaAdmitsPod(deployment);
         ++updated) {
        addPod(*current, deployment, current->name() + "-" + std::to_string(created_));
    }
    return writes_ != before || deployment.refusedSince != refusedBefore;
}

bool ModelCluster::syncStatus(Stored& deployment) {
    const auto* current = lookUp("ReplicaSet", deployment.name() + "-" + deployment.revision);
    if (current == nullptr ||
        plan::differs(deployment.object["metadata"]["annotations"],
                      current->object["metadata"]["annotations"]) ||
        plan::annotationOf(deployment.object, kRevisionAnnotation).empty()) {
        return false;
    }
    const auto pods = countPodsOf(deployment, podsOf(deployment));
    auto status = deploymentStatus(deployment.object, pods, now_);
    if (!deployment.refusedSince.empty()) {
        status["conditions"].push_back({{"type", "ReplicaFailure"},
                                        {"status", "True"},
                                        {"message", "exceeded quota: pods"},
                                        {"lastTransitionTime", deployment.refusedSince}});
    }
    return set(deployment, "/status", status);
}

// ---- StatefulSets

bool ModelCluster::syncMembers(Stored& members) {
    const int64_t before = writes_;
    const int64_t wanted = replicasAskedOf(members);
    const auto prefix = members.name() + "-";
    syncClaims(members);
    for (auto* pod : podsOf(members)) {
        if (base::arrayAt(pod->object, "/metadata/ownerReferences").empty()) {
            set(*pod, "/metadata/ownerReferences", referenceToController(members.object));
        }
    }
    // The controller cannot add a PVC to an adopted first pod, and stops at that error.
    const auto* first = lookUp("Pod", prefix + "0");
    if (first != nullptr && !base::arrayAt(members.object, "/spec/volumeClaimTemplates").empty() &&
        std::ranges::any_of(base::arrayAt(first->object, "/spec/volumes"), [](const Json& volume) {
            return base::viewAt(volume, "/name") == "data" && volume.contains("emptyDir");
        })) {
        return writes_ != before;
    }
    for (int64_t i = 0; i < wanted; ++i) {
        if (const auto name = prefix + std::to_string(i); lookUp("Pod", name) == nullptr) {
            addPod(members, members, name);
        }
    }
    for (auto* pod : podsOf(members)) {
        if (std::stol(pod->name().substr(prefix.size())) >= wanted) {
            terminate(*pod);
        }
    }
    const bool rolls = base::viewAt(members.object, "/spec/updateStrategy/type") != "OnDelete";
    for (int64_t i = wanted - 1; rolls && i >= 0; --i) {
        auto& pod = *lookUp("Pod", prefix + std::to_string(i));
        if (pod.revision != members.revision) {
            terminate(pod);
        }
        if (!pod.isReady()) {
            break;
        }
    }
    return writes_ != before;
}

bool ModelCluster::syncClaims(Stored& members) {
    const int64_t before = writes_;
    const bool owns =
        base::viewAt(members.object, "/spec/persistentVolumeClaimRetentionPolicy/whenDeleted") ==
        "Delete";
    for (const auto& wanted : base::arrayAt(members.object, "/spec/volumeClaimTemplates")) {
        for (int64_t i = 0; i < replicasAskedOf(members); ++i) {
            const auto name =
                textAt(wanted, "/metadata/name") + "-" + members.name() + "-" + std::to_string(i);
            auto* claim = lookUp("PersistentVolumeClaim", name);
            if (claim == nullptr) {
                auto object = wanted;
                object["metadata"]["labels"].update(
                    members.object["spec"]["selector"]["matchLabels"]);
                object["status"]["phase"] = "Bound";
                claim = &addChild(members, "PersistentVolumeClaim", name, std::move(object));
            }
            set(*claim, "/metadata/ownerReferences",
                owns ? referenceToController(members.object) : Json::array());
            set(*claim, "/status/capacity", Json(claim->object["spec"]["resources"]["requests"]));
        }
    }
    return writes_ != before;
}

bool ModelCluster::syncMemberStatus(Stored& members) {
    auto status = workloadStatus(members.object, countPodsOf(members, podsOf(members)));
    status["updateRevision"] = members.revision;
    return set(members, "/status", status);
}

// ---- The others

bool ModelCluster::syncJob(Stored& job) {
    if (job.object.contains("status")) {
        return false;
    }
    const auto pods = podsOf(job);
    if (pods.empty()) {
        addPod(job, job, job.name() + "-" + std::to_string(created_));
        return true;
    }
    auto& pod = *pods.front();
    if (pod.isReady() && endOfWait(pod) <= now_) {
        const auto& arguments = base::arrayAt(api::mainContainer(pod.object), "/args");
        const bool fails = std::ranges::count(arguments, Json(kFailingArgument)) > 0;
        return setState(pod, fails ? PodState::Failed : PodState::Succeeded);
    }
    if (pod.state != PodState::Failed && pod.state != PodState::Succeeded) {
        return false;
    }
    auto conditions = oneCondition(pod.state == PodState::Failed ? "Failed" : "Complete", "True");
    conditions[0]["lastTransitionTime"] = base::formatTime(now_);
    return set(job, "/status/conditions", conditions);
}

bool ModelCluster::syncAutoscaler(Stored& autoscaler) {
    if (set(autoscaler, "/status/conditions", oneCondition("ScalingActive", "True"))) {
        return true;
    }
    auto* deployment = lookUp("Deployment", autoscaler.name());
    // Zero pods switch an autoscaler off.
    if (deployment == nullptr || replicasAskedOf(*deployment) == 0) {
        return false;
    }
    const auto& bounds = autoscaler.object.at("spec");
    const int64_t needed = loadNeedsEveryPod ? replicasAskedOf(*deployment) : 0;
    return set(*deployment, "/spec/replicas",
               std::clamp(needed, bounds.at("minReplicas").get<int64_t>(),
                          bounds.at("maxReplicas").get<int64_t>()));
}

bool ModelCluster::syncAddress(Stored& entry) {
    const auto kind = base::viewAt(entry.object, "/kind");
    if (kind == "Gateway") {
        return set(entry, "/status/addresses", Json::array({{{"value", "192.0.2.1"}}}));
    }
    return (kind == "Ingress" || base::viewAt(entry.object, "/spec/type") == "LoadBalancer") &&
           set(entry, "/status/loadBalancer/ingress", Json::array({{{"ip", "192.0.2.1"}}}));
}

void ModelCluster::addKubelets(std::vector<Actor>& out) {
    for (const auto& pod : real_["Pod"]) {
        out.emplace_back([this, name = pod.first] { return runPod(name); });
    }
}

void ModelCluster::addControllers(std::vector<Actor>& out) {
    using Sync = bool (ModelCluster::*)(Stored&);
    static const std::vector<std::pair<std::string, Sync>> kControllers{
        {"Deployment", &ModelCluster::syncReplicaSet},
        {"Deployment", &ModelCluster::syncPods},
        {"StatefulSet", &ModelCluster::syncMembers},
        {"Job", &ModelCluster::syncJob},
        {"HorizontalPodAutoscaler", &ModelCluster::syncAutoscaler},
        {"Service", &ModelCluster::syncAddress},
        {"Ingress", &ModelCluster::syncAddress},
        {"Gateway", &ModelCluster::syncAddress},
        {"Deployment", &ModelCluster::syncStatus},
        {"StatefulSet", &ModelCluster::syncMemberStatus}};
    for (const auto& controller : kControllers) {
        for (const auto& entry : real_[controller.first]) {
            out.emplace_back([this, &controller, name = entry.first] {
                auto* stored = lookUp(controller.first, name);
                return stored != nullptr && !stored->isHandMade &&
                       (this->*controller.second)(*stored);
            });
        }
    }
}

}  // namespace model_test
