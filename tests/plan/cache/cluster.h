// A simulated cluster for tests of the cache tier's plan.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "api/condition.h"
#include "plan/plan.h"
#include "plan/tier.h"

namespace cache_tier_test {

using base::Json;

inline api::ScalableApp appWith(const std::string& cache) {
    Json object{{"apiVersion", api::kApiVersion},
                {"kind", api::kKind},
                {"metadata",
                 {{"name", "shop"}, {"namespace", "ns"}, {"uid", "app-uid"}, {"generation", 1}}},
                {"spec", {{"web", {{"image", "shop:1"}}}}}};
    if (!cache.empty()) {
        object["spec"]["cache"] = *base::parseJson(cache);
    }
    auto parsed = api::parseScalableApp(object);
    EXPECT_TRUE(parsed.ok()) << (parsed ? "" : parsed.error().message);
    return parsed.ok() ? *parsed : api::ScalableApp{};
}

// Carries out plans as the API server, its controllers and the Redis sentinels would.
class Cluster {
  public:
    explicit Cluster(const std::string& cache) : app(appWith(cache)) {}

    // Runs one reconcile and applies its plan.
    void step() {
        seen.answers = answers();
        last = plan::planApp(app, seen);
        app.status.conditions = api::fromJson<api::StatusConditions>(last.status).conditions;
        for (const auto& intent : last.intents) {
            put(intent.object);
        }
        for (const auto& removal : last.removals) {
            gone.push_back(removal.name);
            std::erase_if(seen.children, [&](const Json& child) {
                return child["kind"] == removal.kind && child["metadata"]["name"] == removal.name;
            });
            for (auto& [set, primary] : primaries) {
                primary = removal.name == set + "-" + std::to_string(primary) ? (primary + 1) % 3
                                                                              : primary;
            }
        }
        runStatefulSets();
    }

    void settle() {
        for (int i = 0; i < 20; ++i) {
            step();
        }
    }

    Json* find(const std::string& kind, const std::string& name) {
        for (auto& child : seen.children) {
            if (child["kind"] == kind && child["metadata"]["name"] == name) {
                return &child;
            }
        }
        return nullptr;
    }

    std::vector<std::string> names(const std::string& kind) {
        std::set<std::string> out;
        for (const auto& child : seen.children) {
            if (child["kind"] == kind &&
                child["metadata"]["labels"].value("scalableapp.dev/tier", "") == "cache") {
                out.insert(child["metadata"]["name"]);
            }
        }
        return {out.begin(), out.end()};
    }

    const api::Condition* condition(const std::string& type) {
        return api::findCondition(app.status.conditions, type);
    }

    // Returns an environment variable of the first container in a workload's pod template.
    std::string variable(const std::string& kind, const std::string& workload,
                         const std::string& name) {
        const auto* object = find(kind, workload);
        if (object == nullptr) {
            return "no " + kind;
        }
        for (const auto& one : base::arrayAt(*object, "/spec/template/spec/containers/0/env")) {
            if (one["name"] == name) {
                return one.contains("value") ? one["value"].get<std::string>()
                                             : base::dumpJson(one["valueFrom"]);
            }
        }
        return "";
    }

    Json podTemplate() { return (*find("StatefulSet", "shop-redis"))["spec"]["template"]; }

    // Gives the running StatefulSet an older pod template, which has one login for everything.
    void becomeOlder() {
        auto& set = *find("StatefulSet", "shop-redis");
        set["metadata"]["annotations"]["scalableapp.dev/template-hash"] = "older";
        set["spec"]["template"]["metadata"]["annotations"]["scalableapp.dev/join.sh"] = "older";
        for (auto& container : set["spec"]["template"]["spec"]["containers"]) {
            container["resources"]["limits"].erase("cpu");
            std::erase_if(container["env"].get_ref<Json::array_t&>(), [](const Json& one) {
                return one["name"].get<std::string>().ends_with("_PASSWORD");
            });
        }
        std::erase_if(seen.children, [](const Json& child) { return child["kind"] == "Pod"; });
        runStatefulSets();
    }

    api::ScalableApp app;
    plan::Observed seen;
    plan::Plan last;
    std::map<std::string, int> primaries{{"shop-redis", 0}, {"shop-sessions", 0}};
    int behind = 0;  // The number of replicas that are not in sync.
    std::vector<std::string> gone;

  private:
    void put(Json object) {
        auto* there = find(object["kind"], object["metadata"]["name"]);
        object["metadata"]["uid"] = object["metadata"]["name"].get<std::string>() + "-uid";
        if (object["kind"] == "Service" && !object["spec"].contains("clusterIP")) {
            object["spec"]["clusterIP"] = there == nullptr
                                              ? "10.0.0." + std::to_string(++addresses_)
                                              : (*there)["spec"]["clusterIP"].get<std::string>();
        }
        if (there != nullptr) {
            *there = std::move(object);
        } else {
            seen.children.push_back(std::move(object));
        }
    }

    void runStatefulSets() {
        std::vector<Json> pods;
        for (auto& set : seen.children) {
            if (set["kind"] != "StatefulSet") {
                continue;
            }
            auto name = set["metadata"]["name"].get<std::string>();
            auto count = set["spec"]["replicas"].get<int>();
            auto revision =
                std::to_string(std::hash<std::string>()(base::dumpJson(set["spec"]["template"])));
            int updated = 0;
            int ready = 0;
            for (int i = 0; i < count; ++i) {
                auto podName = name + "-" + std::to_string(i);
                const auto* pod = find("Pod", podName);
                pods.push_back(pod == nullptr ? podOf(set, podName, revision) : *pod);
                updated +=
                    pods.back()["metadata"]["labels"]["controller-revision-hash"] == revision;
            }
            for (size_t i = pods.size() - static_cast<size_t>(count); i < pods.size(); ++i) {
                ready += pods[i]["status"]["conditions"][0]["status"] == "True" ? 1 : 0;
            }
            set["metadata"]["generation"] = 1;
            set["status"] = {{"observedGeneration", 1}, {"updateRevision", revision},
                             {"replicas", count},       {"updatedReplicas", updated},
                             {"readyReplicas", ready},  {"availableReplicas", ready}};
        }
        std::erase_if(seen.children, [](const Json& child) { return child["kind"] == "Pod"; });
        seen.children.insert(seen.children.end(), pods.begin(), pods.end());
    }

    static Json podOf(const Json& set, const std::string& name, const std::string& revision) {
        Json out{{"apiVersion", "v1"}, {"kind", "Pod"}};
        out["metadata"] = set["spec"]["template"]["metadata"];
        out["metadata"]["name"] = name;
        out["metadata"]["uid"] = name + "-uid";
        out["metadata"]["labels"]["controller-revision-hash"] = revision;
        out["metadata"]["ownerReferences"] = Json::array(
            {{{"kind", "StatefulSet"}, {"uid", set["metadata"]["uid"]}, {"controller", true}}});
        out["spec"] = set["spec"]["template"]["spec"];
        out["status"] = {
            {"podIP", "10.1.0.1"},
            {"phase", "Running"},
            {"conditions", Json::array({{{"type", "Ready"}, {"status", "True"}}})},
            {"containerStatuses", Json::array({{{"name", "redis"},
                                                {"ready", true},
                                                {"state", {{"running", Json::object()}}}}})}};
        return out;
    }

    std::map<std::string, plan::PodAnswer> answers() {
        std::map<std::string, plan::PodAnswer> out;
        for (const auto& tier : plan::tiers()) {
            if (tier.polls == nullptr || !tier.wanted(app)) {
                continue;
            }
            for (const auto& question : tier.polls(app, seen)) {
                if (question.method == "REDIS") {
                    out[question.id] = {200, "+OK\r\n"};
                    continue;
                }
                auto pod = question.id.substr(6, question.id.rfind('/') - 6);
                auto set = pod.substr(0, pod.rfind('-'));
                auto members = (*find("StatefulSet", set))["spec"]["replicas"].get<int>();
                Json votes = Json::array({0, 0, 0});
                Json leads = votes;
                votes[static_cast<size_t>(primaries[set])] = 3;
                leads[static_cast<size_t>(primaries[set])] = 1;
                Json body{{"named", votes}, {"primary", leads}, {"replicas", members - 1 - behind}};
                out[question.id] = {200, base::dumpJson(body)};
            }
        }
        return out;
    }

    int addresses_ = 0;
};

}  // namespace cache_tier_test
