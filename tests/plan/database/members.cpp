#include "plan/database/members.h"

#include <gtest/gtest.h>

#include "plan/plan.h"

namespace database_test {

using base::Json;

namespace {

Json patroniSays(const std::vector<Member>& members) {
    auto list = Json::array();
    for (size_t i = 0; i < members.size(); ++i) {
        const auto& [role, condition] = members[i];
        std::string usual = role == "leader" ? "running" : "streaming";
        Json one{{"name", podName(i)},
                 {"role", role},
                 {"state", condition.state.empty() ? usual : condition.state},
                 {"timeline", 3}};
        if (role != "leader") {
            one["replay_lag"] = condition.lagBytes;
        }
        if (!condition.pendingRestart.empty()) {
            one["pending_restart"] = true;
            one["pending_restart_reason"] = *base::parseJson(condition.pendingRestart);
        }
        if (!condition.tags.empty()) {
            one["tags"] = *base::parseJson(condition.tags);
        }
        if (condition.diskFull) {
            one["tags"]["diskFull"] = true;
        }
        if (!condition.unknownTimeZone.empty()) {
            one["tags"]["unknownTimeZone"] = condition.unknownTimeZone;
        }
        list.push_back(std::move(one));
    }
    return {{"members", list}, {"scope", "shop-pg-rw"}};
}

Json owner(const char* kind, const std::string& uid) {
    return Json::array({{{"kind", kind}, {"uid", uid}, {"controller", true}}});
}

Json metadata(const std::string& name) {
    return {{"name", name},
            {"namespace", "ns"},
            {"uid", name + "-uid"},
            {"labels", {{"scalableapp.dev/app", "shop"}, {"scalableapp.dev/tier", "database"}}}};
}

Json pod(size_t number, const Member& member) {
    Json out{{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", metadata(podName(number))}};
    auto& labels = out["metadata"]["labels"];
    labels["controller-revision-hash"] = member.condition.outdated ? "old" : "new";
    labels["scalableapp.dev/role"] = member.role.ends_with("leader") ? "primary" : "replica";
    labels["topology.kubernetes.io/zone"] = "z" + std::to_string(number + 1);
    out["metadata"]["ownerReferences"] = owner("StatefulSet", "shop-pg-uid");
    out["spec"] = {{"nodeName", "node" + std::to_string(number)}};
    out["status"] = {
        {"phase", "Running"},
        {"podIP", "10.0.0." + std::to_string(number + 1)},
        {"conditions", Json::array({{{"type", "Ready"},
                                     {"status", member.condition.ready ? "True" : "False"},
                                     {"lastTransitionTime", "2027-01-15T07:00:00Z"}}})}};
    return out;
}

Json volume(size_t number, const std::string& size) {
    Json out{{"apiVersion", "v1"},
             {"kind", "PersistentVolumeClaim"},
             {"metadata", metadata("data-" + podName(number))}};
    out["spec"] = {{"resources", {{"requests", {{"storage", size}}}}}};
    out["status"] = {{"phase", "Bound"}, {"capacity", {{"storage", size}}}};
    return out;
}

void finish(Json& statefulSet, const std::vector<Member>& members) {
    int64_t count = static_cast<int64_t>(members.size());
    int64_t ready = 0;
    int64_t updated = 0;
    for (const auto& member : members) {
        ready += member.condition.ready ? 1 : 0;
        updated += member.condition.outdated ? 0 : 1;
    }
    statefulSet["metadata"]["generation"] = 1;
    statefulSet["spec"]["replicas"] = count;
    statefulSet["status"] = {{"observedGeneration", 1},
                             {"replicas", count},
                             {"readyReplicas", ready},
                             {"updatedReplicas", updated},
                             {"updateRevision", "new"}};
}

}  // namespace

std::string podName(size_t number) {
    return "shop-pg-" + std::to_string(number);
}

api::ScalableApp app(const std::string& database, const std::string& spec) {
    Json object{{"apiVersion", api::kApiVersion},
                {"kind", api::kKind},
                {"metadata",
                 {{"name", "shop"}, {"namespace", "ns"}, {"uid", "app-uid"}, {"generation", 1}}},
                {"spec", *base::parseJson(spec)}};
    object["spec"]["web"] = {{"image", "shop:1"}};
    if (!database.empty()) {
        object["spec"]["database"] = *base::parseJson(database);
    }
    auto parsed = api::parseScalableApp(object);
    EXPECT_TRUE(parsed.ok()) << (parsed ? "" : parsed.error().message);
    return parsed.ok() ? *parsed : api::ScalableApp{};
}

plan::Observed running(const api::ScalableApp& app, const std::vector<Member>& members) {
    plan::Observed seen{.children = {}, .now = base::WallTime(std::chrono::seconds(1'800'000'000))};
    for (size_t i = 0; i < members.size(); ++i) {
        seen.children.push_back(volume(i, std::to_string(app.database->storage.sizeGiB) + "Gi"));
        seen.children.push_back(pod(i, members[i]));
        seen.answers["database/" + podName(i) + "/cluster"] = {
            200, base::dumpJson(patroniSays(members))};
    }
    for (const auto& intent : plan::planApp(app, seen).intents) {
        Json object = intent.object;
        object["metadata"]["uid"] = base::textAt(object, "/metadata/name") + "-uid";
        if (object["kind"] == "StatefulSet" && object["metadata"]["name"] == "shop-pg") {
            finish(object, members);
            auto settings = *base::parseJson(base::textAt(
                object, "/spec/template/metadata/annotations/scalableapp.dev~1patroni.yml"));
            for (size_t i = 0; i < members.size(); ++i) {
                seen.answers["database/" + podName(i) + "/config"] = {
                    200, base::dumpJson(settings["bootstrap"]["dcs"])};
            }
        }
        seen.children.push_back(std::move(object));
    }
    return seen;
}

std::string conditionOf(const plan::Plan& plan, const std::string& type, const std::string& field) {
    for (const auto& condition : base::arrayAt(plan.status, "/conditions")) {
        if (condition["type"] == type) {
            return condition[field];
        }
    }
    return "";
}

Json settingsSent(const plan::Plan& plan) {
    for (const auto& command : plan.commands) {
        if (command.path == "/config") {
            return *base::parseJson(command.body);
        }
    }
    return Json::object();
}

Json* find(plan::Observed& seen, const std::string& kind, const std::string& name) {
    for (auto& child : seen.children) {
        if (child["kind"] == kind && child["metadata"]["name"] == name) {
            return &child;
        }
    }
    return nullptr;
}

const Json* find(const plan::Plan& plan, const std::string& kind, const std::string& name) {
    for (const auto& intent : plan.intents) {
        if (intent.object.at("kind") == kind && intent.object.at("metadata").at("name") == name) {
            return &intent.object;
        }
    }
    return nullptr;
}

}  // namespace database_test
