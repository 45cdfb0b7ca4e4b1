#include "chaos/topology/topology.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>

#include "api/labels.h"
#include "api/object.h"
#include "api/pod.h"
#include "api/sharding.h"
#include "base/json.h"

namespace chaos::topology {
namespace {

bool endedPod(const base::Json& pod) {
    auto phase = base::stringAt(pod, "/status/phase");
    if (phase == "Succeeded" || phase == "Failed") {
        return true;
    }
    const auto& containers = base::arrayAt(pod, "/status/containerStatuses");
    return !containers.empty() &&
           std::all_of(containers.begin(), containers.end(), [](const base::Json& container) {
               return base::at(container, "/state/terminated") != nullptr;
           });
}

void readContainer(const base::Json& pod, Pod& out) {
    out.version = base::stringAt(pod, "/metadata/resourceVersion").value_or("");
    const auto status = api::mainContainerStatus(pod);
    out.container = {.index = api::mainContainerIndex(pod),
                     .image = base::textAt(api::mainContainer(pod), "/image"),
                     .imageId = status.imageId,
                     .restarts = status.restarts,
                     .startedAt = status.runningSince};
    if (const auto& last = status.exit ? status.exit : status.lastExit) {
        out.container.exitedAt = last->finishedAt;
        out.container.exitCode = last->code;
    }
    const auto* annotations = base::at(pod, "/metadata/annotations");
    out.annotated = annotations != nullptr;
    auto struck = out.annotated ? annotations->value(kStruckAnnotation, "") : "";
    auto space = struck.find(' ');
    if (space != std::string::npos) {
        out.struckBy = struck.substr(0, space);
        out.restartsWhenStruck = std::strtoll(struck.c_str() + space + 1, nullptr, 10);
    }
}

void readPodTimes(const base::Json& pod, Pod& out) {
    base::WallTime time;
    if (base::parseTime(base::textAt(pod, "/metadata/creationTimestamp"), time)) {
        out.createdAt = time;
    }
    out.readyChangedAt = api::readinessChangedAt(pod);
}

// Of the whole pod or of one container in it.
std::optional<int64_t> utilization(const base::Json& scaler, const std::string& list,
                                   const std::string& value) {
    for (const char* source : {"/0/containerResource/", "/0/resource/"}) {
        if (auto found = base::intAt(scaler, list + source + value + "/averageUtilization")) {
            return found;
        }
    }
    return std::nullopt;
}

}  // namespace

std::string labelOf(const base::Json& object, const char* label) {
    if (const auto* labels = base::at(object, "/metadata/labels")) {
        auto found = labels->find(label);
        if (found != labels->end() && found->is_string()) {
            return found->get<std::string>();
        }
    }
    return "";
}

Pod parsePod(const base::Json& pod, const std::map<std::string, std::string>& zoneOfNode) {
    Pod out;
    out.namespace_ = base::stringAt(pod, "/metadata/namespace").value_or("");
    out.name = base::stringAt(pod, "/metadata/name").value_or("");
    out.uid = base::stringAt(pod, "/metadata/uid").value_or("");
    out.tier = tierLabelOf(pod);
    out.node = base::stringAt(pod, "/spec/nodeName").value_or("");
    out.address = base::stringAt(pod, "/status/podIP").value_or("");
    auto zone = zoneOfNode.find(out.node);
    out.zone = zone == zoneOfNode.end() ? "" : zone->second;
    out.zoneLabel = labelOf(pod, api::kZoneLabel);
    out.role = labelOf(pod, api::kRoleLabel);
    out.worker = out.tier == "workers" ? out.role : "";
    out.isHttpWorker = !labelOf(pod, api::kHttpLabel).empty();
    if (!out.role.empty()) {  // labels are in lower case, words of the API are not
        out.role[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(out.role[0])));
    }
    out.ready = api::isReadyPod(pod);
    out.ended = endedPod(pod);
    const auto phase = base::viewAt(pod, "/status/phase");
    out.isFinished = phase == "Failed" || phase == "Succeeded";
    readContainer(pod, out);
    readPodTimes(pod, out);
    out.injection = parseInjection(pod);
    base::WallTime deletion;
    if (base::parseTime(base::stringAt(pod, "/metadata/deletionTimestamp").value_or(""),
                        deletion)) {
        auto grace = base::intAt(pod, "/metadata/deletionGracePeriodSeconds").value_or(0);
        out.deletedAt = deletion - std::chrono::seconds(grace);
    }
    return out;
}

int64_t readyCount(const std::vector<Pod>& pods) {
    return std::count_if(pods.begin(), pods.end(), [](const Pod& pod) { return pod.serving(); });
}

Node parseNode(const base::Json& node) {
    Node out;
    out.name = base::stringAt(node, "/metadata/name").value_or("");
    out.uid = base::stringAt(node, "/metadata/uid").value_or("");
    out.version = base::stringAt(node, "/metadata/resourceVersion").value_or("");
    out.zone = labelOf(node, kZoneLabel);
    const auto* labels = base::at(node, "/metadata/labels");
    out.controlPlane = labels != nullptr && labels->contains(kControlPlaneLabel);
    out.ready = api::hasCondition(node, "Ready");
    out.unschedulable = base::boolAt(node, "/spec/unschedulable").value_or(false);
    out.taints = base::arrayAt(node, "/spec/taints");
    if (const auto* annotations = base::at(node, "/metadata/annotations")) {
        auto found = annotations->find(kMarkAnnotation);
        if (found != annotations->end() && found->is_string()) {
            out.mark = found->get<std::string>();
        }
    }
    return out;
}

Scaler parseScalers(const std::vector<base::Json>& autoscalers) {
    Scaler out;
    for (const auto& scaler : autoscalers) {
        out.desired += base::intAt(scaler, "/status/desiredReplicas").value_or(0);
        out.maximum += base::intAt(scaler, "/spec/maxReplicas").value_or(0);
        auto now = utilization(scaler, "/status/currentMetrics", "current");
        auto target = utilization(scaler, "/spec/metrics", "target");
        out.metricOver |= now && target && *now > *target;
        auto window = base::intAt(scaler, "/spec/behavior/scaleDown/stabilizationWindowSeconds")
                          .value_or(300);
        out.scaleDownAfterSeconds = std::max(out.scaleDownAfterSeconds, window);
    }
    return out;
}

std::map<std::string, int64_t> readyByZone(const std::vector<Pod>& pods) {
    std::map<std::string, int64_t> out;
    for (const auto& pod : pods) {
        out[pod.zone] += pod.serving() ? 1 : 0;
    }
    return out;
}

// The label of a pod that died with its node stays: one that serves is asked first.
const Pod* primaryOf(const std::vector<Pod>& pods) {
    const Pod* out = nullptr;
    for (const auto& pod : pods) {
        if (pod.role == kPrimary && (out == nullptr || (pod.serving() && !out->serving()))) {
            out = &pod;
        }
    }
    return out;
}

std::vector<Pod> ofTier(const std::vector<Pod>& pods, const std::string& label) {
    std::vector<Pod> out;
    std::copy_if(pods.begin(), pods.end(), std::back_inserter(out),
                 [&](const Pod& pod) { return pod.tier == label; });
    return out;
}

const Tier* tierNamed(const std::string& name) {
    for (const auto& tier : tiers()) {
        if (name == tier.name) {
            return &tier;
        }
    }
    return nullptr;
}

const std::vector<Tier>& tiersAndClusters() {
    static const auto kWords = [] {
        std::vector<std::pair<std::string, std::string>> out;
        for (int64_t number = 1; number < api::kMostClusters; ++number) {
            out.emplace_back("Cluster " + std::to_string(number),
                             kSharding + ("/s" + std::to_string(number)));
        }
        return out;
    }();
    static const auto kAll = [] {
        auto out = tiers();
        for (const auto& [name, label] : kWords) {
            out.push_back({name.c_str(), label.c_str(), true});
        }
        return out;
    }();
    return kAll;
}

const Tier* tierOf(const api::ChaosTarget& target) {
    const int64_t cluster = target.cluster.value_or(0);
    return cluster == 0 ? tierNamed(target.tier)
                        : tierLabelled(kSharding + ("/s" + std::to_string(cluster)));
}

std::string tierLabelOf(const base::Json& object) {
    const auto tier = labelOf(object, api::kTierLabel);
    return tier == kSharding ? tier + "/" + labelOf(object, api::kSetLabel) : tier;
}

const Tier* tierLabelled(const std::string& label) {
    for (const auto& tier : tiersAndClusters()) {
        if (label == tier.label) {
            return &tier;
        }
    }
    return nullptr;
}

int64_t minimumOf(const App& app, const std::string& tier,
                  std::optional<int64_t> budgetDesiredHealthy) {
    if (tier == "workers") {
        return budgetDesiredHealthy.value_or(0);
    }
    int64_t allButOne = tier == "web"            ? app.wantedReplicas - 1
                        : tier == "loadBalancer" ? app.balancers - 1
                        : tier == "pooler"       ? app.poolers - 1
                        : tier == "cdn"          ? app.edges - 1
                                                 : 0;
    for (const auto& set : app.sets) {
        allButOne += set.tier == tier ? set.size - 1 : 0;
    }
    return std::max<int64_t>(1, budgetDesiredHealthy.value_or(allButOne));
}

}  // namespace chaos::topology
