// What the servers and proxies of a ModelCluster answer and do. They all work.
#include <algorithm>
#include <sstream>
#include <utility>

#include "api/default_images.h"
#include "plan/canary/record.h"
#include "plan/cdn/groups.h"
#include "plan/common/annotations.h"
#include "plan/common/filled.h"
#include "plan/loadbalancer/canary_share.h"
#include "plan/model/model_cluster.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kDatabaseMembers = "StatefulSet/shop-pg";

plan::PodAnswer answerWith(const Json& body) {
    return {.status = 200, .body = base::dumpJson(body)};
}

std::vector<const Stored*> readyPodsIn(const ModelCluster& cluster, const std::string& workload) {
    std::vector<const Stored*> out;
    for (const auto& [name, pod] : cluster.all("Pod")) {
        if (pod.workload == workload && pod.isReady()) {
            out.push_back(&pod);
        }
    }
    return out;
}

bool hasVolumeNamed(const ModelCluster& cluster, const std::string& member) {
    return cluster.find("PersistentVolumeClaim", "data-" + member) != nullptr;
}

}  // namespace

void ModelCluster::addAnswers(plan::Observed& observed) const {
    for (const auto& name : plan::timeZonesOf(app_)) {
        observed.timeZones.try_emplace(name, base::TimeZone());
    }
    for (const auto& poll : plan::pollsOf(app_, observed)) {
        const auto* pod = find("Pod", poll.address.substr(poll.address.find('-') + 1));
        if (pod == nullptr || pod->state != PodState::Ready || pod->isInAnyOf(silent_)) {
            continue;
        }
        if (poll.gauge) {
            observed.levels.try_emplace(poll.gauge->name, plan::Level{.mean = 0, .peak = 0});
        }
        if (auto given = answer(poll, *pod)) {
            observed.answers[poll.id] = std::move(*given);
        }
    }
}

std::optional<plan::PodAnswer> ModelCluster::answer(const plan::PodRequest& poll,
                                                    const Stored& pod) const {
    const auto tier = pod.tier();
    const auto& path = poll.path;
    if (tier == "database" && !settings_.is_null() && (path == "/cluster" || path == "/config")) {
        return answerWith(path == "/cluster" ? patroniCluster() : settings_);
    }
    if (tier == "backup" && path == "/status") {
        const auto settings =
            base::parseJson(plan::annotationOf(pod.object, "scalableapp.dev/settings.json"));
        // A first release waits for the search of a bucket.
        if (settings && base::at(*settings, "/repository/host") == nullptr) {
            return answerWith({{"id", textAt(*settings, "/repository/id")},
                               {"otherRepositories", Json::array()}});
        }
    }
    if (tier == "cache" && path == "/members") {
        return answerWith(sentinelView(pod));
    }
    if (tier == "queue") {
        return answerAsBroker(path.substr(0, path.find('?')));
    }
    if (tier == "cdn" && (path == "/epoch" || path.starts_with("/origin/"))) {
        return plan::PodAnswer{.status = 200,
                               .body = plan::annotationOf(pod.object, plan::kEpochAnnotation)};
    }
    if (tier == "loadBalancer" && path == "/usage" && balancersSendPage) {
        return answerWith({{"maxConnections", 1000}, {"interrupted", 1}});
    }
    if (tier == "loadBalancer" && path == "/release") {
        return answerWith(canaryReport(pod));
    }
    return std::nullopt;
}

void ModelCluster::obey(const plan::PodRequest& command) {
    const auto body = base::parseJson(command.body);
    if (command.path == "/config") {
        settings_.merge_patch(body.value());
    } else if (command.path == "/switchover") {
        for (const auto* member : readyPodsIn(*this, kDatabaseMembers)) {
            if (member->name() != textAt(body.value(), "/leader")) {
                primary_ = member->name();
                break;
            }
        }
    } else if (command.method == "PUT") {
        auto path = command.path;
        plan::fillIn(path, "%20", " ");
        declared_[path] = body ? *body : Json();
    }
    ++writes_;
    hasNews_ = true;
}

// ---- PostgreSQL

Json ModelCluster::patroniCluster() const {
    auto members = Json::array();
    bool hasSuccessor = false;
    for (const auto* pod : readyPodsIn(*this, kDatabaseMembers)) {
        const bool leads = pod->name() == primary_;
        const char* standby = hasSuccessor ? "replica" : "sync_standby";
        hasSuccessor = hasSuccessor || !leads;
        members.push_back({{"name", pod->name()},
                           {"role", leads ? "leader" : standby},
                           {"state", leads ? "running" : "streaming"},
                           {"timeline", 1},
                           {"lag", 0},
                           {"tags", tags_}});
    }
    return {{"members", members}};
}

bool ModelCluster::electPrimary() {
    const auto members = readyPodsIn(*this, kDatabaseMembers);
    if (members.empty()) {
        if (!hasVolumeNamed(*this, "shop-pg-0")) {
            settings_ = nullptr;
        }
        return false;
    }
    const int64_t before = writes_;
    if (std::ranges::count(members, primary_, &Stored::name) == 0) {
        primary_ = members.front()->name();
    }
    if (settings_.is_null()) {
        const auto file =
            plan::annotationOf(members.front()->object, "scalableapp.dev/patroni.yml");
        settings_ = base::parseJson(file).value()["bootstrap"]["dcs"];
        hasNews_ = true;
    }
    for (const auto* member : members) {
        set(*lookUp("Pod", member->name()), "/metadata/labels/scalableapp.dev~1role",
            member->name() == primary_ ? "primary" : "replica");
    }
    return writes_ != before;
}

bool ModelCluster::doDuties() {
    const auto parsed = base::parseJson(base::viewAt(settings_, "/scalableapp"));
    if (!parsed) {
        return false;
    }
    const auto run = textAt(*parsed, "/guard/run/id");
    Json tags = tags_;
    tags["guard"].update(run.empty() ? Json{{"step", "Disarmed"}}
                                     : Json{{"id", run}, {"step", "Ready"}});
    tags["objects"] = {{"id", textAt(*parsed, "/objects/id")}};
    tags["archive"] = {{"id", textAt(*parsed, "/archive/id")}};
    tags["tls"] = app_.database && app_.database->tls ? "On" : "";
    if (app_.copy) {
        tags["masking"] = base::boolAt(*parsed, "/masking") == true ? "On" : "Off";
    }
    const bool changed = std::exchange(tags_, tags) != tags;
    hasNews_ = hasNews_ || changed;
    return changed;
}

// ---- Redis and RabbitMQ

Json ModelCluster::sentinelView(const Stored& pod) const {
    const auto members = readyPodsIn(*this, pod.workload);
    Json named = Json::array({0, 0, 0});
    Json leads = named;
    if (!members.empty()) {
        const auto first = static_cast<size_t>(members.front()->name().back() - '0');
        named[first] = 3;
        leads[first] = 1;
    }
    return {{"named", named}, {"primary", leads}, {"replicas", std::ssize(members) - 1}};
}

std::optional<plan::PodAnswer> ModelCluster::answerAsBroker(const std::string& path) const {
    const std::string policies = "/api/policies/%2F";
    const std::string queues = "/api/queues/%2F/";
    const plan::PodAnswer notFound{.status = 404, .body = ""};
    auto list = Json::array();
    if (path == "/api/overview") {
        const std::string image = api::kRabbitmqImage;
        return answerWith({{"rabbitmq_version", image.substr(image.find(':') + 1)}});
    }
    if (path == policies) {
        for (const auto& [declared, policy] : declared_) {
            if (declared.starts_with(policies)) {
                list.push_back(policy);
                list.back()["name"] = declared.substr(policies.size() + 1);
            }
        }
        return answerWith(list);
    }
    if (path == "/api/users/app/permissions") {
        if (const auto found = declared_.find("/api/permissions/%2F/app");
            found != declared_.end()) {
            list.push_back(found->second);
            list.back()["vhost"] = "/";
        }
        return declared_.contains("/api/users/app") ? answerWith(list) : notFound;
    }
    if (!path.starts_with(queues)) {
        return std::nullopt;
    }
    const auto name = path.substr(queues.size());
    Json report{{"type", "quorum"}};
    if (const auto policy = declared_.find(policies + "/" + name); policy != declared_.end()) {
        report["policy"] = name;
        report["effective_policy_definition"] = policy->second["definition"];
    }
    return declared_.contains(path) ? answerWith(report) : notFound;
}

// ---- A canary without visitors, and the user who promotes it

Json ModelCluster::canaryReport(const Stored& balancer) const {
    std::istringstream share(plan::annotationOf(balancer.object, plan::kShareAnnotation));
    int64_t expiry = 0;
    int64_t test = 0;
    int64_t percent = 0;
    int64_t draw = 0;
    char colon = 0;
    std::string skipped;
    share >> expiry >> test >> colon >> percent >> skipped >> skipped >> draw;
    return {{"test", test},
            {"percent", expiry > std::chrono::system_clock::to_time_t(now_) ? percent : 0},
            {"servers", readyPodsIn(*this, "Deployment/shop-canary").size()},
            {"draw", {{"id", draw}}}};
}

bool ModelCluster::promoteCanary() {
    auto* canary = lookUp("Deployment", "shop-canary");
    if (canary == nullptr || textAt(status_, "/canary/step") != "Testing") {
        return false;
    }
    const auto request = "promote " + textAt(status_, "/canary/release");
    if (plan::annotationOf(canary->object, plan::kCanaryRequestAnnotation) == request) {
        return false;
    }
    canary->patchedAnnotations[plan::kCanaryRequestAnnotation] = request;
    canary->object["metadata"]["annotations"][plan::kCanaryRequestAnnotation] = request;
    touch(*canary);
    return true;
}

void ModelCluster::addServers(std::vector<Actor>& out) {
    for (const auto server :
         {&ModelCluster::electPrimary, &ModelCluster::doDuties, &ModelCluster::promoteCanary}) {
        out.emplace_back([this, server] { return (this->*server)(); });
    }
}

}  // namespace model_test
