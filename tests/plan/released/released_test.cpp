// An operator upgrade restarts no pod. Today's planner observes what a release planned for the
// example applications (record.py), and has to leave every pod template as it is.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include "plan/common/annotations.h"
#include "plan/default_images.h"
#include "plan/plan.h"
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
        resource["status"]["conditions"] = Json::array(
            {condition("Ready"), condition("LoadBalancerReady"), condition("CDNReady")});
        while (std::getline(in, line)) {
            seen_.children.push_back(running(base::parseJson(line).value()));
        }
        seen_.environment.patroniImage = "scalableapp-patroni:next";
        seen_.environment.bucketImage = "scalableapp-bucket:next";
    }

    // Applies one plan, and returns the workloads that it changes, adds or no longer wants.
    std::set<std::string> reconcile() {
        auto app = api::parseScalableApp(resource).value();
        plan::useDefaultImages(app, resource, {});
        plan::useFullImageNames(app, resource, seen_.children);
        std::set<std::string> changed;
        for (const auto& child : seen_.children) {
            if (hasPods(child) && child["kind"] != "Job") {
                changed.insert(idOf(child));
            }
        }
        EXPECT_FALSE(changed.empty());
        const auto planned = plan::planApp(app, seen_);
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

    void requestRestart(const std::string& workload, const char* value) {
        const auto there = std::ranges::find(seen_.children, workload, idOf);
        ASSERT_TRUE(there != seen_.children.end()) << workload;
        (*there)["metadata"]["annotations"][plan::kRestartRequested] = value;
    }

    Json resource;

  private:
    plan::Observed seen_{.children = {}, .now = {}, .assumeServing = true};
};

TEST(OperatorUpgrade, ChangesNoPodTemplateOfTheExamples) {
    int examples = 0;
    for (const auto& file : std::filesystem::recursive_directory_iterator(RELEASED)) {
        if (file.path().extension() != ".jsonl") {
            continue;
        }
        ++examples;
        RecordedApp app(file.path());
        const auto selected = app.selectedWorkloads();
        EXPECT_FALSE(selected.empty());
        EXPECT_THAT(app.reconcile(), testing::IsEmpty()) << file.path();
        EXPECT_THAT(app.selectedWorkloads(), testing::IsSupersetOf(selected)) << file.path();
        EXPECT_THAT(app.reconcile(), testing::IsEmpty()) << file.path() << ", second reconcile";
    }
    EXPECT_GE(examples, 99);
}

TEST(OperatorUpgrade, RestartsProxiesOnlyForANewRequest) {
    for (const std::string release : {"0.2", "0.3", "0.4"}) {
        for (const char* workload : {"Deployment/shop-lb", "Deployment/shop-edge-z1"}) {
            RecordedApp app(RELEASED "/" + release + "/proxies.jsonl");
            app.requestRestart(workload, "true");
            EXPECT_THAT(app.reconcile(), testing::IsEmpty()) << release;
            EXPECT_THAT(app.reconcile(), testing::IsEmpty()) << release;
            app.requestRestart(workload, "2027-01-01T00:00:00Z");
            EXPECT_THAT(app.reconcile(), testing::ElementsAre(workload)) << release;
            EXPECT_THAT(app.reconcile(), testing::IsEmpty()) << release;
        }
    }
}

TEST(OperatorUpgrade, StillAppliesAChangedSpecToEachTier) {
    for (const auto& [tier, workload] : {std::pair{"web", "Deployment/shop-web"},
                                         {"loadBalancer", "Deployment/shop-lb"},
                                         {"cdn", "Deployment/shop-edge"},
                                         {"database", "StatefulSet/shop-pg"},
                                         {"cache", "StatefulSet/shop-redis"},
                                         {"queue", "StatefulSet/shop-rabbitmq"}}) {
        RecordedApp app(RELEASED "/0.4/demo.d-shop.jsonl");
        app.resource["metadata"]["generation"] = 2;
        app.resource["spec"][tier]["overrides"]["nodeSelector"]["pool"] = "new";
        EXPECT_THAT(app.reconcile(), testing::Contains(workload));
    }
}

}  // namespace
