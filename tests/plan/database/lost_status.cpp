#include "plan/database/lost_status.h"

#include "plan/database/members.h"
#include "plan/database/sharding/mover.h"
#include "plan/plan.h"

namespace database_test {

using base::Json;
using base::textAt;

namespace {

constexpr const char* kFirstCreated = "2027-01-01T00:00:00Z";
constexpr const char* kCreatedAgain = "2027-01-15T07:59:00Z";

}  // namespace

void LostStatus::run(const std::string& database, const std::string& spec) {
    auto next = app(database, spec);
    next.createdAt = app_.createdAt.empty() ? kFirstCreated : app_.createdAt;
    next.status = app_.status;
    next.status.conditions.clear();
    app_ = std::move(next);
    settle();
}

void LostStatus::settle() {
    for (int i = 0; i < 6; ++i) {
        reconcile();
    }
}

void LostStatus::loseStatus() {
    app_.remember(Json::object());
    app_.status.conditions.clear();
    app_.createdAt = kCreatedAgain;
}

void LostStatus::expectNoChange() {
    const auto objects = objects_;
    const auto before = workloads();
    const auto down = down_;
    for (const int silentPlans : {0, 3}) {
        objects_ = objects;
        loseStatus();
        for (int i = 0; i < silentPlans + 4; ++i) {
            SCOPED_TRACE("plan " + std::to_string(i) + ", the first " +
                         std::to_string(silentPlans) + " without answers");
            down_ = down;
            if (i < silentPlans) {
                down_.insert({"shop-pg", "shop-pg-s1"});
            }
            const auto plan = reconcile();
            ASSERT_TRUE(plan.removals.empty()) << "it removes " << plan.removals.front().name;
            ASSERT_EQ(Json::diff(before, workloads()).dump().substr(0, 600), "[]");
        }
    }
}

plan::Plan LostStatus::reconcile() {
    auto plan = plan::planApp(app_, observe());
    app_.remember(plan.status);
    app_.status.conditions = api::fromJson<api::AppStatus>(plan.status).conditions;
    for (const auto& removal : plan.removals) {
        objects_.erase(removal.kind + "/" + removal.name);
    }
    for (const auto& [object] : plan.intents) {
        const auto key = textAt(object, "/kind") + "/" + textAt(object, "/metadata/name");
        auto& stored = objects_[key] = object;
        stored["metadata"]["uid"] = key;
        if (key.starts_with("Service/") && textAt(object, "/spec/clusterIP").empty()) {
            stored["spec"]["clusterIP"] = "10.1.0." + std::to_string(key.back() - ' ');
        }
    }
    return plan;
}

std::string LostStatus::variable(const std::string& name) const {
    for (const auto& one : base::arrayAt(objects_.at("Deployment/shop-web"),
                                         "/spec/template/spec/containers/0/env")) {
        if (textAt(one, "/name") == name) {
            return textAt(one, "/value") + textAt(one, "/valueFrom/secretKeyRef/name");
        }
    }
    return "";
}

std::string LostStatus::jobNamed(const std::string& prefix) const {
    const auto found = objects_.lower_bound("Job/" + prefix);
    return found != objects_.end() && found->first.starts_with("Job/" + prefix) ? found->first : "";
}

void LostStatus::endJob(const std::string& job, const char* how) {
    objects_.at(job)["status"]["conditions"] = Json::array({{{"type", how}, {"status", "True"}}});
    settle();
}

plan::Observed LostStatus::observe() const {
    plan::Observed seen{.children = {}, .now = base::WallTime(std::chrono::seconds(1'800'000'000))};
    for (auto [key, object] : objects_) {
        const bool members = key.starts_with("StatefulSet/shop-pg");
        if (members || key.starts_with("Deployment/")) {
            const int count = base::intAt(object, "/spec/replicas") == 0 ? 0 : 1;
            const int ready = down_.contains(textAt(object, "/metadata/name")) ? 0 : count;
            object["status"] = {
                {"replicas", count}, {"readyReplicas", ready}, {"updatedReplicas", count}};
        }
        if (annotations_.contains(key)) {
            object["metadata"]["annotations"].update(annotations_.at(key));
        }
        if (members) {
            addMember(object, seen);
        }
        seen.children.push_back(std::move(object));
    }
    Json tags = tags_;
    if (tags.contains("shards")) {  // the mover repeats what it was told
        const auto settings = plan::moverSettings(app_, seen);
        tags["shards"].update({{"id", *settings.id}, {"held", settings.hold}});
    }
    for (const auto& child : seen.children) {
        const auto pod = textAt(child, "/metadata/name");
        const Json member{{"name", pod},
                          {"role", "leader"},
                          {"state", "running"},
                          {"timeline", 2},
                          {"tags", pod == podName(0) ? tags : furtherTags_}};
        seen.answers["database/" + pod + "/cluster"] = {
            200, base::dumpJson({{"members", Json::array({member})}})};
    }
    return seen;
}

void LostStatus::addMember(const Json& set, plan::Observed& seen) const {
    const auto name = textAt(set, "/metadata/name");
    Json member{{"kind", "PersistentVolumeClaim"},
                {"metadata", set["spec"]["template"]["metadata"]}};
    member["metadata"].update(
        {{"name", "data-" + name + "-0"}, {"creationTimestamp", kFirstCreated}});
    member["spec"] = set["spec"]["volumeClaimTemplates"][0]["spec"];
    seen.children.push_back(member);
    if (set["spec"]["replicas"] == 0 || down_.contains(name)) {
        return;
    }
    member["kind"] = "Pod";
    member["metadata"]["name"] = name + "-0";
    member["spec"] = set["spec"]["template"]["spec"];
    member["status"] = {{"phase", "Running"},
                        {"podIP", "10.0.0.1"},
                        {"conditions", Json::array({{{"type", "Ready"}, {"status", "True"}}})}};
    seen.children.push_back(std::move(member));
}

std::map<std::string, Json> LostStatus::workloads() const {
    std::map<std::string, Json> out;
    for (const auto& [key, object] : objects_) {
        for (const std::string field : {"template", "jobTemplate", "replicas"}) {
            if (const auto* value = base::at(object, "/spec/" + field)) {
                out[key][field] = *value;
            }
        }
    }
    return out;
}

}  // namespace database_test
