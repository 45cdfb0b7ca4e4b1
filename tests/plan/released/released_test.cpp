// An operator upgrade by itself restarts no server and no program. Today's planner observes what the
// previous release planned for the example applications (record.py).
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <set>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/image_tag.h"
#include "plan/default_images.h"
#include "plan/older_servers.h"
#include "plan/plan.h"
#include "plan/safety_restart.h"
#include "plan/stateful/kept_template.h"

namespace {

using base::Json;
using base::textAt;

std::string idOf(const Json& object) {
    return textAt(object, "/kind") + "/" + textAt(object, "/metadata/name");
}

bool hasPods(const Json& object) {
    return base::at(object, "/spec/template") != nullptr;
}

Json condition(const char* type) {
    return {{"type", type}, {"status", "True"}, {"observedGeneration", 1}};
}

// Adds what the API server and the controllers would.
Json running(Json object) {
    object["metadata"]["uid"] = idOf(object);
    object["metadata"]["generation"] = 1;
    if (object["kind"] == "Job") {
        object["status"] = {{"succeeded", 1}, {"conditions", Json::array({condition("Complete")})}};
    } else if (hasPods(object)) {
        const auto replicas = base::intAt(object, "/spec/replicas").value_or(3);
        object["spec"]["replicas"] = replicas;
        object["status"]["observedGeneration"] = 1;
        for (const char* count :
             {"replicas", "updatedReplicas", "readyReplicas", "availableReplicas"}) {
            object["status"][count] = replicas;
        }
    }
    return object;
}

class RecordedApp {
  public:
    explicit RecordedApp(const std::filesystem::path& file) {
        std::ifstream in(file);
        std::string line;
        std::getline(in, line);
        resource = base::parseJson(line).value();
        resource["status"]["conditions"] = Json::array({condition("Ready")});
        while (std::getline(in, line)) {
            seen_.children.push_back(running(base::parseJson(line).value()));
        }
        seen_.environment.patroniImage = "scalableapp-patroni:next";
        seen_.environment.bucketImage = "scalableapp-bucket:next";
        seen_.environment.safetyFixes = plan::safetyFixes();
    }

    // Applies one plan, and returns the workloads that it changes, adds or no longer wants.
    std::set<std::string> reconcile() {
        auto app = api::parseScalableApp(resource, api::UnknownFields::Ignore).value();
        plan::useDefaultImages(app, resource, {});
        plan::useFullImageNames(app, resource, seen_.children);
        std::set<std::string> changed;
        for (const auto& child : seen_.children) {
            if (hasPods(child) && child["kind"] != "Job") {
                changed.insert(idOf(child));
            }
        }
        EXPECT_FALSE(changed.empty());
        planned = plan::planApp(app, seen_);
        for (const auto& [object] : planned.intents) {
            const auto there = std::ranges::find(seen_.children, idOf(object), idOf);
            if (hasPods(object)) {
                if (there != seen_.children.end() &&
                    base::sameJson((*there)["spec"]["template"], object["spec"]["template"])) {
                    changed.erase(idOf(object));
                } else {
                    changed.insert(idOf(object));
                }
            }
            auto& child = there == seen_.children.end() ? seen_.children.emplace_back() : *there;
            // An apply leaves the annotations of other writers.
            const auto request = plan::annotationOf(child, plan::kRestartRequested);
            child = running(object);
            if (!request.empty()) {
                child["metadata"]["annotations"][plan::kRestartRequested] = request;
            }
        }
        return changed;
    }

    // "Service/shop -> Deployment/shop-web", for each workload whose pods a Service selects.
    std::set<std::string> selectedWorkloads() const {
        std::set<std::string> out;
        for (const auto& service : seen_.children) {
            const auto* selector = base::at(service, "/spec/selector");
            if (service["kind"] != "Service" || selector == nullptr) {
                continue;
            }
            for (const auto& workload : seen_.children) {
                auto labels = workload.value(Json::json_pointer("/spec/template/metadata/labels"),
                                             Json::object());
                const auto before = labels;
                labels.update(*selector);
                if (labels == before) {
                    out.insert(idOf(service) + " -> " + idOf(workload));
                }
            }
        }
        return out;
    }

    Json& child(const std::string& id) { return *std::ranges::find(seen_.children, id, idOf); }

    std::set<std::string> withoutProxies(std::set<std::string> workloads) {
        std::erase_if(workloads, [&](const std::string& id) {
            const auto tier = plan::tierOf(child(id));
            return tier == "loadBalancer" || tier == "cdn";
        });
        return workloads;
    }

    Json statusCondition(const char* type) const {
        const auto& all = base::arrayAt(planned.status, "/conditions");
        const auto found =
            std::ranges::find(all, type, [](const Json& one) { return textAt(one, "/type"); });
        return found == all.end() ? Json() : *found;
    }

    Json resource;
    plan::Plan planned;

  private:
    plan::Observed seen_{.children = {}, .now = {}, .assumeServing = true};
};

constexpr const char* kEveryTier = RELEASED "/0.8/demo.d-shop.jsonl";

TEST(OperatorUpgrade, HasTheFixturesOfThePreviousRelease) {
    EXPECT_TRUE(std::filesystem::exists(std::string(RELEASED "/") + plan::kPreviousRelease));
    auto previous = plan::versionIn(plan::kPreviousRelease);
    ++previous.back();
    EXPECT_EQ(plan::seriesText(previous), plan::seriesText(plan::versionIn(base::version())));
}

TEST(OperatorUpgrade, ChangesNoPodTemplateOfTheExamplesExceptForProxies) {
    int examples = 0;
    for (const auto& file : std::filesystem::recursive_directory_iterator(RELEASED)) {
        if (file.path().extension() != ".jsonl") {
            continue;
        }
        ++examples;
        SCOPED_TRACE(file.path());
        RecordedApp app(file.path());
        const auto selected = app.selectedWorkloads();
        EXPECT_FALSE(selected.empty());
        EXPECT_THAT(app.withoutProxies(app.reconcile()), testing::IsEmpty());
        EXPECT_THAT(app.selectedWorkloads(), testing::IsSupersetOf(selected));
        EXPECT_THAT(app.reconcile(), testing::IsEmpty()) << "second reconcile";
        EXPECT_TRUE(app.statusCondition("Paused").is_null());
    }
    EXPECT_GE(examples, 26);
}

TEST(OperatorUpgrade, ReplacesProxiesThatKeptAnOlderTemplate) {
    for (const char* workload : {"Deployment/shop-lb", "Deployment/shop-edge-z1"}) {
        RecordedApp app(RELEASED "/0.8/proxies.jsonl");
        app.child(workload)["metadata"]["annotations"]["scalableapp.dev/restart-pending"] = "true";
        app.child(workload)["spec"]["template"]["metadata"]["annotations"]["old"] = "rule";
        EXPECT_THAT(app.reconcile(), testing::Contains(workload));
        EXPECT_FALSE(plan::restartPending(app.child(workload)));
        app.child(workload)["metadata"]["annotations"][plan::kRestartRequested] = "now";
        EXPECT_THAT(app.reconcile(), testing::ElementsAre(workload));
        EXPECT_THAT(app.reconcile(), testing::IsEmpty());
    }
}

TEST(OperatorUpgrade, FindsTheDatabaseWithoutThisReleasesSafetyFix) {
    RecordedApp app(kEveryTier);
    app.reconcile();
    app.reconcile();
    EXPECT_THAT(textAt(app.statusCondition("SafetyFixPending"), "/message"),
                testing::HasSubstr("database"));
}

// The ways in which the objects show a server from before the previous release.
TEST(OperatorUpgrade, OnlyObservesOlderServersUntilTheyAreStopped) {
    using Pointer = Json::json_pointer;
    const Pointer marks("/metadata/annotations");
    const std::vector<std::pair<std::string, std::function<void(Json&)>>> ages{
        {"shop-redis", [&](Json& set) { set[marks]["scalableapp.dev/restart-pending"] = "true"; }},
        {"shop-rabbitmq", [&](Json& set) { set[marks].erase("scalableapp.dev/template-inputs"); }},
        {"shop-redis",
         [&](Json& set) { set[marks]["scalableapp.dev/template-hash"] = "0.7.0/older"; }},
        {"shop-pg", [](Json& set) {
             set[Pointer("/spec/template/metadata/annotations")][plan::kBundleAnnotation] = "0.7.0";
         }}};
    for (const auto& [name, age] : ages) {
        SCOPED_TRACE(name);
        const auto id = "StatefulSet/" + name;
        RecordedApp app(kEveryTier);
        app.child(id)[marks]["scalableapp.dev/template-hash"] = "of an older template";
        app.child(id)["spec"]["template"]["metadata"]["annotations"]["old"] = "script";
        age(app.child(id));
        app.reconcile();
        EXPECT_THAT(app.planned.intents, testing::IsEmpty());
        EXPECT_THAT(app.planned.removals, testing::IsEmpty());
        EXPECT_THAT(app.planned.annotations, testing::IsEmpty());
        EXPECT_THAT(app.planned.commands, testing::IsEmpty());
        for (const char* type : {"Ready", "Stalled", "Paused"}) {
            EXPECT_EQ(textAt(app.statusCondition(type), "/reason"), plan::kServersTooOld) << type;
        }
        EXPECT_THAT(
            textAt(app.planned.status, "/rootCause/message"),
            testing::AllOf(
                testing::HasSubstr("restart shop -n default --pending"),
                testing::EndsWith("kubectl scale --replicas=0 -n default statefulset/" + name)));

        app.child(id)["spec"]["replicas"] = 0;
        app.reconcile();
        EXPECT_THAT(app.planned.intents, testing::IsEmpty()) << "its pods still run";
        app.child(id)["status"]["replicas"] = 0;
        EXPECT_THAT(app.reconcile(), testing::Contains(id));
        EXPECT_EQ(plan::templateRelease(app.child(id)), base::version());
        EXPECT_GT(base::intAt(app.child(id), "/spec/replicas"), 0);
        EXPECT_TRUE(app.statusCondition("Paused").is_null());
    }
}

// 0.8 marks each template of this release as pending, and preserves only its hash.
TEST(OperatorUpgrade, CanBeRepeatedAfterARollback) {
    RecordedApp app(RELEASED "/0.8/stages-11-sharding.jsonl");
    app.reconcile();
    for (const char* id : {"Deployment/shop-pooler", "StatefulSet/shop-redis"}) {
        auto& marks = app.child(id)["metadata"]["annotations"];
        marks = {{"scalableapp.dev/template-hash", marks.at("scalableapp.dev/template-hash")},
                 {"scalableapp.dev/template-inputs", marks.at("scalableapp.dev/template-inputs")},
                 {"scalableapp.dev/restart-pending", "true"}};
    }
    EXPECT_THAT(app.reconcile(), testing::IsEmpty());
    EXPECT_TRUE(app.statusCondition("Paused").is_null());
}

TEST(OperatorUpgrade, StartsAnOlderDatabaseAndItsPoolerWithTheNewBundle) {
    RecordedApp app(RELEASED "/0.8/stages-11-sharding.jsonl");
    auto& members = app.child("StatefulSet/shop-pg");
    members["spec"]["template"]["metadata"]["annotations"][plan::kBundleAnnotation] = "0.7.0";
    app.reconcile();
    EXPECT_THAT(textAt(app.planned.status, "/rootCause/message"),
                testing::EndsWith("deployment/shop-pooler statefulset/shop-pg"));
    const auto stopped = {"Deployment/shop-pooler", "StatefulSet/shop-pg"};
    for (const char* id : stopped) {
        app.child(id)["spec"]["replicas"] = 0;
        app.child(id)["status"]["replicas"] = 0;
    }
    app.reconcile();
    app.reconcile();
    EXPECT_TRUE(app.statusCondition("Paused").is_null());
    for (const char* id : stopped) {
        EXPECT_THAT(app.child(id)["spec"].dump(), testing::HasSubstr("patroni:next")) << id;
        EXPECT_FALSE(plan::restartPending(app.child(id))) << id;
    }
}

TEST(OperatorUpgrade, FindsAMemberThatAnUnfinishedRestartLeftBehind) {
    const auto member = [](const char* bundle) {
        return Json{
            {"kind", "Pod"},
            {"metadata",
             {{"name", "shop-pg-1"}, {"annotations", {{plan::kBundleAnnotation, bundle}}}}}};
    };
    EXPECT_THAT(plan::olderServers({member("0.7.0")}), testing::ElementsAre("statefulset/shop-pg"));
    EXPECT_THAT(plan::olderServers({member("0.8.0"), member("0.10.0")}), testing::IsEmpty());
}

TEST(OperatorUpgrade, StillAppliesAChangedSpecToEachTier) {
    for (const auto& [tier, workload] : {std::pair{"web", "Deployment/shop-web"},
                                         {"loadBalancer", "Deployment/shop-lb"},
                                         {"cdn", "Deployment/shop-edge"},
                                         {"database", "StatefulSet/shop-pg"},
                                         {"cache", "StatefulSet/shop-redis"},
                                         {"queue", "StatefulSet/shop-rabbitmq"}}) {
        RecordedApp app(kEveryTier);
        app.reconcile();
        app.resource["metadata"]["generation"] = 2;
        app.resource["spec"][tier]["overrides"]["nodeSelector"]["pool"] = "new";
        EXPECT_THAT(app.reconcile(), testing::Contains(workload));
    }
}

}  // namespace
