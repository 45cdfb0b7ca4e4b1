// Each promise can fail: a planner that is broken on purpose is found.
#include <gmock/gmock.h>

#include <algorithm>

#include "plan/model/short_walks.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kOneWebPod = R"({"web": {"replicas": 1}})";
constexpr const char* kWithDatabase = R"({"database": {"replicas": 0}})";

Json* intentNamed(plan::Plan& planned, const std::string& kind, const std::string& name) {
    const auto found = std::ranges::find_if(planned.intents, [&](const plan::Intent& intent) {
        return intent.object["kind"] == kind && intent.object["metadata"]["name"] == name;
    });
    return found == planned.intents.end() ? nullptr : &found->object;
}

// The planner works until the first edit after the installation.
std::string ruleBrokenBy(const std::vector<Step>& steps, const Distortion& distortion) {
    const auto result = walk(steps, [&](const ModelCluster& cluster, plan::Plan& planned) {
        if (cluster.app().generation > 2) {
            distortion(cluster, planned);
        }
    });
    return result.violation ? result.violation->rule : "none";
}

Distortion leadingVisitorsTo(const std::string& tier) {
    return [tier](const ModelCluster& /*cluster*/, plan::Plan& planned) {
        (*intentNamed(planned, "Service", "shop"))["spec"]["selector"]["scalableapp.dev/tier"] =
            tier;
    };
}

Distortion removingObject(const std::string& kind, const std::string& name) {
    return [=](const ModelCluster& cluster, plan::Plan& planned) {
        const auto* stored = cluster.find(kind, name);
        planned.removals.push_back(
            {"v1", kind, "ns", name,
             stored == nullptr ? "" : textAt(stored->object, "/metadata/uid")});
    };
}

void rollOutAtOnce(const ModelCluster& cluster, plan::Plan& planned) {
    (*intentNamed(planned, "Deployment",
                  "shop-web"))["spec"]["template"]["spec"]["containers"][0]["image"] =
        cluster.app().web.image;
}

TEST(BrokenPlanner, ThatStartsAReleaseBesideTheOneThatItHasToStopIsFound) {
    EXPECT_EQ(ruleBrokenBy({stepOf(R"({"web": {"rollout": "Recreate"}})"), stepOf(kSecondImage)},
                           [](const ModelCluster& cluster, plan::Plan& planned) {
                               if (intentNamed(planned, "Deployment", "shop-web") != nullptr) {
                                   rollOutAtOnce(cluster, planned);
                               }
                               planned.scales.clear();
                           }),
              rule::kRecreate);
}

TEST(BrokenPlanner, ThatSwitchesToPodsBeforeTheyAreReadyIsFound) {
    EXPECT_EQ(ruleBrokenBy({stepOf(kOneWebPod), stepOf(kAddEdges)}, leadingVisitorsTo("cdn")),
              rule::kServes);
}

TEST(BrokenPlanner, ThatRecordsNoReleaseIsFound) {
    EXPECT_EQ(ruleBrokenBy({stepOf(kOneWebPod), stepOf(kSecondImage)},
                           [](const ModelCluster& /*cluster*/, plan::Plan& planned) {
                               planned.status["web"]["releases"].back().erase("servedAt");
                           }),
              rule::kServed);
}

TEST(BrokenPlanner, ThatStallsAGoodChangeIsFound) {
    const auto stall = [](const ModelCluster& /*cluster*/, plan::Plan& planned) {
        for (auto& condition : planned.status["conditions"]) {
            if (condition["type"] == "Reconciling") {
                condition["type"] = "Stalled";
            }
        }
    };
    EXPECT_EQ(ruleBrokenBy({stepOf(kOneWebPod), stepOf(kSecondImage)}, stall), rule::kStalled);
}

TEST(BrokenPlanner, ThatBypassesThePageIsFound) {
    EXPECT_EQ(
        ruleBrokenBy({stepOf(kEnterMaintenance), stepOf(kSecondImage)}, leadingVisitorsTo("web")),
        rule::kMaintenance);
}

TEST(BrokenPlanner, ThatRemovesDataOrAServerIsFound) {
    for (const auto& distortion :
         {removingObject("PersistentVolumeClaim", "data-shop-pg-0"),
          removingObject("Secret", "shop-database"), removingObject("Service", "shop-pg-rw")}) {
        EXPECT_EQ(ruleBrokenBy({stepOf(kWithDatabase), stepOf(kSecondImage)}, distortion),
                  rule::kData);
    }
}

TEST(BrokenPlanner, ThatRemovesTheBucketsServiceIsFound) {
    EXPECT_EQ(ruleBrokenBy({stepOf(R"({"bucket": {}})"), stepOf(kSecondImage)},
                           removingObject("Service", "shop-bucket")),
              rule::kData);
}

TEST(BrokenPlanner, ThatGrowsNoVolumeIsFound) {
    const auto leavingClaims = [](const ModelCluster& /*cluster*/, plan::Plan& planned) {
        std::erase_if(planned.patches, [](const plan::Patch& patch) {
            return patch.kind == "PersistentVolumeClaim";
        });
    };
    const std::vector<Step> steps{
        stepOf(R"({"database": {"replicas": 0, "storage": {"sizeGiB": 10}}})"),
        stepOf(R"({"database": {"storage": {"sizeGiB": 11}}})")};
    const auto result = walk(steps, leavingClaims);
    ASSERT_TRUE(result.violation);
    EXPECT_THAT(result.violation->what(), testing::HasSubstr("data-shop-pg-0 has 10Gi, not 11Gi"));
}

TEST(BrokenPlanner, ThatHoldsNoReleaseIsFound) {
    for (const char* holder : {kWithCanary, R"({"migration": {"command": ["migrate"]}})"}) {
        EXPECT_EQ(ruleBrokenBy({stepOf(holder), stepOf(kSecondImage)}, rollOutAtOnce),
                  rule::kRelease);
    }
}

TEST(BrokenPlanner, ThatHoldsNoReleaseAfterAnEarlierCrashIsFound) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}})");
    Promises promises(cluster);
    cluster.settle();
    promises.noteRest();
    cluster.edit(R"({"web": {"args": ["stored"]}})");
    cluster.crashOperatorAfter(1);
    cluster.settle();
    cluster.distortPlan = [&](plan::Plan& planned) { rollOutAtOnce(cluster, planned); };
    cluster.edit(R"({"web": {"image": "shop:2", "canary": {}}})");
    EXPECT_THAT([&] { cluster.settle(); },
                testing::ThrowsMessage<Violation>(testing::HasSubstr(rule::kRelease)));
}

TEST(BrokenPlanner, ThatIsReadyTooEarlyIsFound) {
    const auto alwaysReady = [](const ModelCluster& /*cluster*/, plan::Plan& planned) {
        planned.status["conditions"][0]["status"] = "True";
    };
    EXPECT_EQ(ruleBrokenBy({stepOf(kOneWebPod), stepOf(kSecondImage)}, alwaysReady), rule::kReady);
}

TEST(BrokenPlanner, ThatKeepsWritingOrNamesNoRemedyIsFound) {
    const auto counting = [](const ModelCluster& cluster, plan::Plan& planned) {
        planned.status["count"] = base::intAt(cluster.status(), "/count").value_or(0) + 1;
    };
    EXPECT_EQ(ruleBrokenBy({stepOf(kOneWebPod), stepOf(kSecondImage)}, counting), rule::kRest);
    const auto silent = [](const ModelCluster& /*cluster*/, plan::Plan& planned) {
        planned.status.erase("rootCause");
    };
    EXPECT_EQ(
        ruleBrokenBy({stepOf(kOneWebPod), {.edit = editByPatch("{}"), .broken = "/web/image"}},
                     silent),
        rule::kRest);
}

TEST(BrokenPlanner, ThatLeavesObjectsBehindIsFound) {
    const auto removingNothing = [](const ModelCluster& /*cluster*/, plan::Plan& planned) {
        planned.removals.clear();
    };
    EXPECT_EQ(ruleBrokenBy({stepOf(R"({"web": {"ports": [{"name": "grpc", "port": 9090}]}})"),
                            stepOf(R"({"web": {"ports": null}})")},
                           removingNothing),
              rule::kFresh);
}

TEST(BrokenPlanner, ThatCannotUndoABrokenImageIsFound) {
    const auto stuck = [](const ModelCluster& cluster, plan::Plan& planned) {
        if (textAt(cluster.find("Deployment", "shop-web")->object,
                   "/spec/template/spec/containers/0/image") == kBrokenImage) {
            planned.intents.clear();
            planned.status["rootCause"]["fix"] = "delete the Deployment";
        }
    };
    EXPECT_EQ(ruleBrokenBy(
                  {stepOf(kOneWebPod), {.edit = editByPatch("{}"), .broken = "/web/image"}}, stuck),
              rule::kUndo);
}

TEST(BrokenPlanner, IsReportedWithOnlyTheEditsThatItNeeds) {
    const auto withCanary = [](const ModelCluster& cluster, plan::Plan& planned) {
        if (cluster.app().web.canary) {
            rollOutAtOnce(cluster, planned);
        }
    };
    const auto steps =
        shortestWalk({stepOf(R"({"progressDeadlineSeconds": 90})", 0), stepOf(kWithCanary),
                      stepOf(R"({"runAsUser": 7})", 2), stepOf(kSecondImage)},
                     rule::kRelease, withCanary);
    EXPECT_EQ(steps.size(), 2U);
    EXPECT_THAT(
        walk(steps, withCanary).story,
        testing::AllOf(testing::HasSubstr("kind: ScalableApp"), testing::HasSubstr("shop:2"),
                       testing::Not(testing::HasSubstr("runAsUser"))));
}

}  // namespace
}  // namespace model_test
