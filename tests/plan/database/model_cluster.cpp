#include "plan/database/model_cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <utility>

#include "api/object.h"
#include "api/pod.h"
#include "plan/canary/record.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/diff.h"

namespace database_test {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kModelRevision = "deployment.kubernetes.io/revision";
constexpr const char* kModelTime = "2027-01-15T07:00:00Z";

// False: it had that value already.
bool assignIfChanged(Json& target, const Json& value) {
    return std::exchange(target, value) != value;
}

Json modelPodStatus(bool ready) {
    return {{"phase", "Running"},
            {"podIP", "10.0.0.1"},
            {"conditions", Json::array({{{"type", "Ready"},
                                         {"status", ready ? "True" : "False"},
                                         {"lastTransitionTime", kModelTime}}})}};
}

}  // namespace

ModelCluster::ModelCluster(const std::string& spec) {
    edit(spec);
}

void ModelCluster::edit(const std::string& patch) {
    spec_.merge_patch(base::parseJson(patch).value());
    const Json metadata{{"name", "shop"},
                        {"namespace", "ns"},
                        {"uid", "app-uid"},
                        {"generation", app_.generation + 1}};
    auto parsed = api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                         {"kind", api::kKind},
                                         {"metadata", metadata},
                                         {"spec", spec_},
                                         {"status", status_}});
    ASSERT_TRUE(parsed.ok()) << parsed.error().message;
    app_ = std::move(parsed).value();
    hasNews_ = true;
}

void ModelCluster::restart(const std::string& deployment) {
    auto& object = real_["Deployment"].at(deployment);
    object["spec"]["template"]["metadata"]["annotations"]["kubectl.kubernetes.io/restartedAt"] =
        std::to_string(++created_);
    object["metadata"]["generation"] = object["metadata"]["generation"].get<int64_t>() + 1;
    see("Deployment");
}

bool ModelCluster::isReady() const {
    return api::hasCondition({{"status", status_}}, "Ready");
}

plan::Observed ModelCluster::observe() const {
    plan::Observed out{.children = {}, .now = base::WallTime(std::chrono::seconds(1'800'000'000))};
    for (const auto& [kind, objects] : seen_) {
        for (const auto& [name, object] : objects) {
            out.children.push_back(object);
        }
    }
    if (!settings_.is_null()) {
        const Json member{{"name", "shop-pg-0"},
                          {"role", "leader"},
                          {"state", "running"},
                          {"timeline", 1},
                          {"tags", tags_}};
        out.answers["database/shop-pg-0/cluster"] = {
            200, base::dumpJson({{"members", Json::array({member})}})};
        out.answers["database/shop-pg-0/config"] = {200, base::dumpJson(settings_)};
    }
    return out;
}

std::vector<std::string> ModelCluster::runningTemplates() const {
    std::set<std::string> out;
    for (const auto& [name, pod] : real_.at("Pod")) {
        if (const auto tier = plan::tierOf(pod); tier == "web" || tier == "workers") {
            out.insert(std::string(api::controllerOf(pod).name) +
                       (api::isReadyPod(pod) ? "" : " unready"));
        }
    }
    return {out.begin(), out.end()};
}

// ---- The operator

bool ModelCluster::reconcile() {
    if (!std::exchange(hasNews_, false)) {
        return false;
    }
    const auto planned = plan::planApp(app_, observe());
    const auto before = real_;
    for (const auto& intent : planned.intents) {
        apply(intent.object);
    }
    for (const auto& scale : planned.scales) {
        auto& object = real_[scale.kind].at(scale.name);
        if (assignIfChanged(object["spec"]["replicas"], scale.replicas)) {
            object["metadata"]["generation"] = object["metadata"]["generation"].get<int64_t>() + 1;
        }
    }
    for (const auto& note : planned.annotations) {
        if (const auto found = real_[note.kind].find(note.name); found != real_[note.kind].end()) {
            found->second["metadata"]["annotations"][note.annotation] = note.value;
        }
    }
    for (const auto& removal : planned.removals) {
        remove(removal.kind, removal.name);
    }
    for (const auto& command : planned.commands) {
        if (command.path == "/config") {
            settings_.merge_patch(base::parseJson(command.body).value());
            hasNews_ = true;
        }
    }
    // The operator waits until its caches have its own writes.
    for (const auto& [kind, objects] : real_) {
        if (!before.contains(kind) || before.at(kind) != objects) {
            see(kind);
        }
    }
    hasNews_ = assignIfChanged(status_, planned.status) || hasNews_;
    app_.remember(status_);
    app_.conditions = api::parseConditions(base::arrayAt(status_, "/conditions"));
    afterEachPlan();
    return true;
}

void ModelCluster::apply(const Json& intent) {
    const auto kind = textAt(intent, "/kind");
    const auto [found, isNew] = real_[kind].try_emplace(textAt(intent, "/metadata/name"), intent);
    auto& object = found->second;
    if (isNew) {
        object["metadata"].update({{"uid", std::to_string(++created_)},
                                   {"generation", 1},
                                   {"creationTimestamp", kModelTime}});
        if (kind == "Service" && !object["spec"].contains("clusterIP")) {
            object["spec"]["clusterIP"] = "10.1.0." + std::to_string(created_ % 250);
        } else if (kind == "Deployment") {
            object["spec"]["replicas"] = 1;
        }
    } else if (plan::differs(intent, object)) {
        Json next = intent;
        for (const char* kept :
             {"/metadata/uid", "/metadata/creationTimestamp", "/status",
              "/metadata/annotations/deployment.kubernetes.io~1revision",
              "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt",
              "/spec/replicas", "/spec/clusterIP"}) {
            if (base::at(object, kept) != nullptr && base::at(next, kept) == nullptr) {
                next[Json::json_pointer(kept)] = *base::at(object, kept);
            }
        }
        next["metadata"]["generation"] = object["metadata"]["generation"].get<int64_t>() + 1;
        object = std::move(next);
    }
}

void ModelCluster::remove(const std::string& kind, const std::string& name) {
    const auto removed = real_[kind].extract(name);
    for (const char* childKind : {"ReplicaSet", "Pod"}) {
        for (const auto& [childName, child] : Objects(real_[childKind])) {
            if (removed && api::isControlledBy(child, removed.mapped())) {
                remove(childKind, childName);
            }
        }
    }
}

bool ModelCluster::see(const std::string& kind) {
    if (seen_[kind] == real_[kind]) {
        return false;
    }
    seen_[kind] = real_[kind];
    return hasNews_ = true;
}

// ---- Kubernetes

Json& ModelCluster::addChild(const Json& owner, const std::string& kind, const std::string& name,
                             Json object) {
    object["apiVersion"] = kind == "ReplicaSet" ? "apps/v1" : "v1";
    object["kind"] = kind;
    object["metadata"].update(
        {{"name", name},
         {"namespace", "ns"},
         {"uid", std::to_string(++created_)},
         {"creationTimestamp", kModelTime},
         {"ownerReferences", Json::array({{{"kind", owner["kind"]},
                                           {"name", owner["metadata"]["name"]},
                                           {"uid", owner["metadata"]["uid"]},
                                           {"controller", true}}})}});
    return real_[kind][name] = std::move(object);
}

Json* ModelCluster::currentReplicaSet(const Json& deployment) {
    for (auto& [name, set] : real_["ReplicaSet"]) {
        if (api::isControlledBy(set, deployment) &&
            set["spec"]["template"] == deployment["spec"]["template"]) {
            return &set;
        }
    }
    return nullptr;
}

std::vector<Json*> ModelCluster::podsOfDeployment(const Json& deployment) {
    std::vector<Json*> out;
    for (auto& [name, pod] : real_["Pod"]) {
        const auto set = real_["ReplicaSet"].find(std::string(api::controllerOf(pod).name));
        if (set != real_["ReplicaSet"].end() && api::isControlledBy(set->second, deployment)) {
            out.push_back(&pod);
        }
    }
    return out;
}

// Three writes, in the order of the Deployment controller.
bool ModelCluster::syncReplicaSet(Json& deployment) {
    auto* set = currentReplicaSet(deployment);
    Json notes = deployment["metadata"]["annotations"];
    if (set == nullptr) {
        notes[kModelRevision] = std::to_string(++created_);
        const auto& pod = deployment["spec"]["template"];
        addChild(deployment, "ReplicaSet",
                 textAt(deployment, "/metadata/name") + "-" + plan::intentHash(pod),
                 {{"metadata", {{"labels", pod["metadata"]["labels"]}, {"annotations", notes}}},
                  {"spec", {{"template", pod}}}});
        return true;
    }
    notes[kModelRevision] = plan::annotationOf(*set, kModelRevision);
    return assignIfChanged((*set)["metadata"]["annotations"], notes) ||
           assignIfChanged(deployment["metadata"]["annotations"], notes);
}

bool ModelCluster::syncStatus(Json& deployment) {
    const auto* set = currentReplicaSet(deployment);
    if (set == nullptr || !base::sameJson(set->at("metadata").at("annotations"),
                                          deployment["metadata"]["annotations"])) {
        return false;
    }
    const auto pods = podsOfDeployment(deployment);
    const auto updated = std::ranges::count_if(
        pods, [&](const Json* pod) { return api::isControlledBy(*pod, *set); });
    const auto ready =
        std::ranges::count_if(pods, [](const Json* pod) { return api::isReadyPod(*pod); });
    const bool complete = std::ssize(pods) == updated && ready == deployment["spec"]["replicas"];
    const Json progressing{{"type", "Progressing"},
                           {"status", "True"},
                           {"reason", complete ? "NewReplicaSetAvailable" : "ReplicaSetUpdated"}};
    return assignIfChanged(deployment["status"],
                           {{"observedGeneration", deployment["metadata"]["generation"]},
                            {"replicas", pods.size()},
                            {"updatedReplicas", updated},
                            {"readyReplicas", ready},
                            {"availableReplicas", ready},
                            {"conditions", Json::array({progressing})}});
}

// With a surge of all pods, and none unavailable.
bool ModelCluster::syncPods(Json& deployment) {
    const auto* set = currentReplicaSet(deployment);
    if (set == nullptr) {
        return false;
    }
    auto pods = podsOfDeployment(deployment);
    const auto old = std::ranges::stable_partition(
        pods, [&](const Json* pod) { return api::isControlledBy(*pod, *set); });
    const auto wanted = deployment["spec"]["replicas"].get<int64_t>();
    if (old.begin() - pods.begin() < wanted) {
        auto pod = set->at("spec").at("template");
        pod["status"] = modelPodStatus(false);
        addChild(*set, "Pod", textAt(*set, "/metadata/name") + "-" + std::to_string(created_), pod);
        return true;
    }
    for (auto* pod : std::ranges::subrange(pods.begin(), old.begin())) {
        if (assignIfChanged((*pod)["status"], modelPodStatus(true))) {
            return true;
        }
    }
    return std::ssize(pods) > wanted &&
           real_["Pod"].erase(textAt(*pods.back(), "/metadata/name")) > 0;
}

bool ModelCluster::syncStatefulSet(Json& set) {
    const auto count = base::intAt(set, "/spec/replicas").value_or(1);
    const Json status{{"observedGeneration", set["metadata"]["generation"]},
                      {"replicas", count},
                      {"readyReplicas", count},
                      {"updatedReplicas", count},
                      {"updateRevision", "1"}};
    if (!assignIfChanged(set["status"], status)) {
        return false;
    }
    for (int64_t i = 0; i < count; ++i) {
        auto pod = set["spec"]["template"];
        pod["metadata"]["labels"]["controller-revision-hash"] = "1";
        pod["status"] = modelPodStatus(true);
        addChild(set, "Pod", textAt(set, "/metadata/name") + "-" + std::to_string(i), pod);
    }
    if (set["metadata"]["name"] == "shop-pg" && settings_.is_null()) {
        const auto file =
            plan::annotationOf(set["spec"]["template"], "scalableapp.dev/patroni.yml");
        settings_ = base::parseJson(file).value()["bootstrap"]["dcs"];
    }
    return true;
}

// ---- The database's member, and a user

bool ModelCluster::answerAsMember() {
    const auto duties = base::parseJson(base::viewAt(settings_, "/scalableapp"));
    const auto run = duties ? textAt(*duties, "/guard/run/id") : "";
    Json tag = tags_["guard"];
    tag.update(run.empty() ? Json{{"step", "Disarmed"}} : Json{{"id", run}, {"step", "Ready"}});
    return assignIfChanged(tags_["guard"], tag) && (hasNews_ = true);
}

bool ModelCluster::promoteCanary() {
    const auto canary = real_["Deployment"].find("shop-canary");
    return canary != real_["Deployment"].end() && textAt(status_, "/canary/step") == "Starting" &&
           assignIfChanged(
               canary->second["metadata"]["annotations"][plan::kCanaryRequestAnnotation],
               "promote " + textAt(status_, "/canary/release"));
}

std::vector<std::function<bool()>> ModelCluster::actors() {
    std::vector<std::function<bool()>> out{[this] { return answerAsMember(); },
                                           [this] { return promoteCanary(); }};
    for (auto& entry : real_["Deployment"]) {
        for (const auto sync :
             {&ModelCluster::syncReplicaSet, &ModelCluster::syncPods, &ModelCluster::syncStatus}) {
            out.emplace_back(
                [this, sync, object = &entry.second] { return (this->*sync)(*object); });
        }
    }
    for (auto& entry : real_["StatefulSet"]) {
        out.emplace_back([this, object = &entry.second] { return syncStatefulSet(*object); });
    }
    for (auto& entry : real_["Job"]) {
        out.emplace_back([object = &entry.second] {
            return assignIfChanged((*object)["status"]["conditions"],
                                   Json::array({{{"type", "Complete"}, {"status", "True"}}}));
        });
    }
    for (const auto& entry : real_) {
        out.emplace_back([this, kind = entry.first] { return see(kind); });
    }
    out.emplace_back([this] { return reconcile(); });  // last, because it may remove objects
    return out;
}

bool ModelCluster::stepAtRandom(std::mt19937& random) {
    auto all = actors();
    std::ranges::shuffle(all, random);
    return std::ranges::any_of(all, [](const auto& act) { return act(); });
}

bool ModelCluster::stepEverything() {
    return std::ranges::count_if(actors(), [](const auto& act) { return act(); }) > 0;
}

void ModelCluster::settle() {
    for (int i = 0; i < 100; ++i) {
        if (!stepEverything()) {
            return;
        }
    }
    ADD_FAILURE() << "it does not come to rest: " << status_;
}

}  // namespace database_test
