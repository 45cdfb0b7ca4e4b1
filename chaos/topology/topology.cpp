#include "chaos/topology/topology.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>

#include "api/condition.h"
#include "api/labels.h"
#include "api/object.h"
#include "api/pod.h"
#include "api/scalable_app.h"
#include "api/sharding.h"
#include "base/json.h"
#include "base/lower_case.h"

namespace chaos::topology {
namespace {

constexpr const char* kSharding = "sharding";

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
    const auto* annotations = base::at(pod, "/metadata/annotations");
    out.annotated = annotations != nullptr;
    auto struck = out.annotated ? annotations->value(kStruckAnnotation, "") : "";
    auto space = struck.find(' ');
    if (space != std::string::npos) {
        out.struckBy = struck.substr(0, space);
        out.restartsWhenStruck = std::strtoll(struck.c_str() + space + 1, nullptr, 10);
    }
}

std::string healthHostOf(const base::Json& app) {
    for (const auto& header : base::arrayAt(app, "/spec/web/health/headers")) {
        if (base::lowerCase(base::textAt(header, "/name")) == "host") {
            return base::textAt(header, "/value");
        }
    }
    return "";
}

void readPodTimes(const base::Json& pod, Pod& out) {
    base::WallTime time;
    if (base::parseTime(base::textAt(pod, "/metadata/creationTimestamp"), time)) {
        out.createdAt = time;
    }
    out.readyChangedAt = api::readinessChangedAt(pod);
}

void readAppQueues(const base::Json& app, App& out) {
    for (const auto& queue : base::arrayAt(app, "/spec/queue/queues")) {
        const auto name = base::textAt(queue, "/name");
        out.queues[name] = {
            .nameInBroker = base::stringAt(queue, "/brokerName").value_or(name),
            .maxLength = base::intAt(queue, "/maxLength").value_or(api::MessageQueue().maxLength)};
    }
    for (const auto& worker : base::arrayAt(app, "/spec/workers")) {
        const auto queue = out.queues.find(base::textAt(worker, "/queue"));
        if (queue != out.queues.end()) {
            queue->second.hasWorkers = true;
        }
    }
}

api::Conditions withWarnings(api::Conditions reports, const base::Json& app) {
    const auto add = [&](const char* type, const base::Json& item, const std::string& prefix) {
        auto& report = reports.emplace_back();
        report.type = type;
        report.status.clear();
        report.reason = base::textAt(item, "/reason");
        report.message = prefix + base::textAt(item, "/message");
    };
    for (const auto& warning : base::arrayAt(app, "/status/warnings")) {
        add("warning", warning, "");
    }
    if (const auto* cause = base::at(app, "/status/rootCause")) {
        const auto pod = base::textAt(*cause, "/pod");
        add("root cause", *cause, pod.empty() ? "" : pod + ": ");
    }
    return reports;
}

// Only a cache that may evict any key is known to hold nothing that the application needs.
std::string cacheFlushObstacle(const base::Json& app) {
    if (base::at(app, "/spec/cache") == nullptr) {
        return "it has no spec.cache";
    }
    const auto purpose = base::textAt(app, "/spec/cache/purpose", "Cache");
    if (purpose == "Session") {
        return "its Redis holds sessions (spec.cache.purpose)";
    }
    if (const auto policy = base::textAt(app, "/spec/cache/evictionPolicy", "AllKeysLRU");
        !policy.starts_with("AllKeys")) {
        return "spec.cache.evictionPolicy " + policy + " protects keys, such as those of job lists";
    }
    for (const auto& worker : base::arrayAt(app, "/spec/workers")) {
        if (purpose == "Cache" && !base::arrayAt(worker, "/redis/lists").empty()) {
            return "its Redis holds the job lists of worker " + base::textAt(worker, "/name");
        }
    }
    return "";
}

std::set<std::string> ownServersOf(const base::Json& app) {
    const auto has = [&](const char* pointer) { return base::at(app, pointer) != nullptr; };
    const auto purpose =
        has("/spec/cache") ? base::textAt(app, "/spec/cache/purpose", "Cache") : "";
    std::set<std::string> out;
    for (const auto& [name, runs] :
         {std::pair("Database", has("/spec/database") && !has("/spec/database/external")),
          std::pair("Cache", purpose.starts_with("Cache")),
          std::pair("Sessions", purpose.ends_with("Session")),
          std::pair("Queue", has("/spec/queue")),
          std::pair("Bucket", has("/spec/bucket") && !has("/spec/bucket/external"))}) {
        if (runs) {
            out.insert(name);
        }
    }
    return out;
}

void readTiers(const base::Json& app, App& out) {
    auto number = [&](const char* pointer, int64_t otherwise) {
        return base::intAt(app, pointer).value_or(otherwise);
    };
    auto wanted = number("/spec/web/replicas", api::kDefaultWebReplicas);
    out.wantedReplicas = number("/spec/web/autoscaling/minReplicas", wanted);
    out.startupSeconds = number("/spec/web/health/startupSeconds", out.startupSeconds);
    out.webPort = number("/spec/web/port", out.webPort);
    out.healthHost = healthHostOf(app);
    for (const auto& worker : base::arrayAt(app, "/spec/workers")) {
        api::WorkerHttp route;
        route.path = base::textAt(worker, "/http/path");
        route.host = base::textAt(worker, "/http/host");
        if (!route.path.empty() || !route.host.empty()) {
            out.workerRoutes.push_back(std::move(route));
        }
    }
    for (const auto& zone : base::arrayAt(app, "/spec/zones")) {
        if (base::intAt(zone, "/weight") != 0) {
            out.zones.push_back(base::textAt(zone, "/name"));
        }
    }
    out.balancers = number("/spec/loadBalancer/replicas", api::LoadBalancer().replicas);
    out.edges = number("/spec/cdn/replicasPerZone", api::Cdn().replicasPerZone) *
                std::max<int64_t>(1, std::ssize(out.zones));
    out.poolers = number("/spec/database/pooler/replicas", api::Pooler().replicas);
    // A run never writes into a database that runs elsewhere, nor into an unfinished copy of one.
    out.hasDatabase = base::at(app, "/spec/database") != nullptr &&
                      base::at(app, "/spec/database/external") == nullptr &&
                      (base::at(app, "/spec/database/import") == nullptr ||
                       base::textAt(app, "/status/database/import/step") == "Done");
    out.hasQueue = base::at(app, "/spec/queue") != nullptr;
    for (const auto& set : base::arrayAt(app, "/status/sets")) {
        const auto tier = base::textAt(set, "/tier");
        out.sets.push_back(
            {.tier = tier == kSharding ? tier + "/" + base::textAt(set, "/id") : tier,
             .size = base::intAt(set, "/size").value_or(0),
             .primary = base::textAt(set, "/primary"),
             .binding = base::textAt(set, "/binding")});
    }
    int64_t index = 0;
    for (const auto& shard : base::arrayAt(app, "/status/sharding/shards")) {
        const auto cluster = base::intAt(shard, "/cluster");
        if (cluster && base::textAt(shard, "/name").starts_with("shard_") &&
            !shard.contains("inApp")) {
            out.shards[index] = *cluster;
        }
        ++index;
    }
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

App parseApp(const base::Json& app) {
    App out;
    out.name = base::stringAt(app, "/metadata/name").value_or("");
    out.namespace_ = base::stringAt(app, "/metadata/namespace").value_or("");
    out.uid = base::stringAt(app, "/metadata/uid").value_or("");
    out.generation = base::intAt(app, "/metadata/generation").value_or(0);
    out.optedIn = labelOf(app, kOptInLabel) == kOptInValue;
    out.deleting = base::at(app, "/metadata/deletionTimestamp") != nullptr;
    auto conditions = api::parseConditions(base::arrayAt(app, "/status/conditions"));
    if (const auto* ready = api::findCondition(conditions, "Ready")) {
        out.ready = ready->status == api::kTrue;
        out.readyMessage = ready->message;
        base::WallTime since;
        if (out.ready && base::parseTime(ready->lastTransitionTime, since)) {
            out.readySince = since;
        }
    } else {
        out.readyMessage = "it has no Ready condition yet";
    }
    const auto* reconciling = api::findCondition(conditions, "Reconciling");
    out.reconciling = reconciling != nullptr && reconciling->status == api::kTrue;
    for (const char* list : {"/spec/imagePullSecrets", "/spec/web/overrides/imagePullSecrets"}) {
        for (const auto& secret : base::arrayAt(app, list)) {
            if (std::ranges::find(out.imagePullSecrets, secret) == out.imagePullSecrets.end()) {
                out.imagePullSecrets.push_back(secret);
            }
        }
    }
    out.tolerations = base::arrayAt(app, "/spec/web/overrides/tolerations");
    out.platform = api::platformOf(app);
    readTiers(app, out);
    readAppQueues(app, out);
    out.activity = parseActivity(app, conditions);
    out.reports = withWarnings(std::move(conditions), app);
    if (const auto* fallback = base::at(app, "/spec/resilience/degradation/staticResponse")) {
        const api::StaticResponse defaults;
        out.fallbackStatus = base::intAt(*fallback, "/statusCode").value_or(defaults.statusCode);
        out.fallbackBody = base::stringAt(*fallback, "/body").value_or(defaults.body);
    }
    out.whyNoCacheFlush = cacheFlushObstacle(app);
    out.ownServers = ownServersOf(app);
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
