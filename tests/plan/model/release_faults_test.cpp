// Like faults_test.cpp, for canaries and held releases.
#include <gmock/gmock.h>

#include <chrono>
#include <utility>

#include "plan/common/children.h"
#include "plan/model/short_walks.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;

// As if the balancers had not read their annotations yet.
void keepShares(plan::Plan& planned) {
    planned.annotations.clear();
}

bool reachesStep(ModelCluster& cluster, const std::string& step) {
    for (int i = 0; i < 100 && textAt(cluster.status(), "/canary/step") != step; ++i) {
        cluster.stepEverything();
    }
    return textAt(cluster.status(), "/canary/step") == step;
}

TEST(FaultsOfWalks, TheFixOfAServerIsNotStalledByTheOldPods) {
    for (const char* fix : {R"({"cache": {"image": null}})", R"({"cache": null})"}) {
        expectEveryPromiseKept({{.edit = editByPatch(R"({"cache": {}})"), .broken = "/cache/image"},
                                stepOf(fix, kUntilRest, Mishap::PodsStartSlowly)});
    }
}

TEST(FaultsOfWalks, ACauseThatLeavesItReadyDoesNotStallASlowRollout) {
    expectEveryPromiseKept(
        {stepOf(R"({"database": {}})"),
         stepOf(R"({"database": {"locale": "de-DE", "resources": {"limits": {"cpu": 2}}}})",
                kUntilRest, Mishap::PodsStartSlowly)});
}

TEST(FaultsOfWalks, ASetThatIsDroppedNeedNotFitTheNewPersistence) {
    expectEveryPromiseKept(
        {stepOf(R"({"cache": {}})"),
         stepOf(R"({"cache": {"purpose": "Session", "persistence": "AppendOnly"}})")});
}

TEST(FaultsOfWalks, WebPodsThatWaitForSlowBalancersAreNotStalled) {
    expectEveryPromiseKept({{.edit = editByPatch(R"({"resilience": {"timeoutSeconds": 1}})"),
                             .broken = "/web/image",
                             .rounds = 13},
                            stepOf(R"({"web": {"image": "shop:2"}, "zones": [{"name": "a"}]})",
                                   kUntilRest, Mishap::PodsStartSlowly)},
                           4);
}

TEST(FaultsOfWalks, AQuotaThatAnEndedPodHasFreedStallsNothing) {
    expectEveryPromiseKept({stepOf("{}"), stepOf(kSecondImage, kUntilRest, Mishap::QuotaIsTight)},
                           8);
}

TEST(FaultsOfWalks, LibpqTimeoutsGetTheirCanary) {
    expectEveryPromiseKept({stepOf(kWithCanary), stepOf(R"({"libpqTimeouts": true})")}, 1);
}

TEST(FaultsOfWalks, ARemovedPrefixOrValueGetsItsCanary) {
    for (const auto& [before, after] :
         {std::pair(R"({"envFrom": [{"secretRef": {"name": "a"}, "prefix": "A"}]})",
                    R"({"envFrom": [{"secretRef": {"name": "a"}}]})"),
          std::pair(R"({"env": [{"name": "A", "value": "a"}]})",
                    R"({"env": [{"name": "A", "value": ""}]})"),
          std::pair(R"({"env": [{"name": "A", "valueFrom":
                                 {"secretKeyRef": {"name": "a", "key": "a"}}}]})",
                    R"({"env": [{"name": "A", "value": ""}]})")}) {
        expectEveryPromiseKept({stepOf(kWithCanary, 0), stepOf(before), stepOf(after)}, 1);
    }
}

TEST(FaultsOfWalks, AnotherOrderOfVariablesGetsItsCanary) {
    expectEveryPromiseKept(
        {stepOf(kWithCanary, 0),
         stepOf(
             R"json({"env": [{"name": "A", "value": "a"}, {"name": "B", "value": "$(A)"}]})json"),
         stepOf(
             R"json({"env": [{"name": "B", "value": "$(A)"}, {"name": "A", "value": "a"}]})json")},
        1);
}

TEST(FaultsOfWalks, AReleaseThatWasStoredBeforeACrashRollsOutAndTheNextOneWaits) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}})");
    cluster.settle();
    const Promises promises(cluster);
    const auto inWebPods = [&](const std::string& field) {
        return textAt(cluster.find("Deployment", "shop-web")->object,
                      "/spec/template/spec/containers/0/" + field);
    };
    cluster.edit(R"({"web": {"args": ["stored"]}})");
    cluster.crashOperatorAfter(1);
    cluster.reconcileAfter(std::chrono::seconds(1));
    ASSERT_EQ(inWebPods("args/0"), "");
    cluster.edit(R"({"web": {"args": ["held"], "canary": {}},
                     "migration": {"command": ["migrate"], "args": ["--fail"]}})");
    cluster.settle();
    EXPECT_EQ(inWebPods("args/0"), "stored");
}

TEST(FaultsOfWalks, ACanaryThatIsPromotedIsNotBoundToARefusedTier) {
    ModelCluster cluster(R"({"web": {"image": "shop:1", "canary": {}}})");
    cluster.settle();
    cluster.edit(kSecondImage);
    ASSERT_TRUE(reachesStep(cluster, "Promoting"));
    const auto tested = cluster.find("Deployment", "shop-canary")->revision;
    cluster.afterEachPlan = [&] {
        if (const auto* canary = cluster.find("Deployment", "shop-canary")) {
            EXPECT_EQ(canary->revision, tested);
        }
    };
    cluster.edit(kRefusedDatabase);
    cluster.settle();
    cluster.afterEachPlan = [] {};
    cluster.edit(R"({"database": {"replicas": 0, "resources": null}})");
    cluster.settle();
    EXPECT_TRUE(cluster.isReady()) << cluster.status();
}

TEST(FaultsOfWalks, APromotionIsNotDoneWhileACanaryPodLacksTheLastEdit) {
    ModelCluster cluster(R"({"web": {"image": "shop:1", "canary": {}}})");
    cluster.settle();
    cluster.edit(kSecondImage);
    ASSERT_TRUE(reachesStep(cluster, "Promoting"));
    cluster.distortPlan = keepShares;
    ASSERT_TRUE(reachesStep(cluster, "Promoted"));
    auto observed = cluster.observe();
    const auto ready = [&] {
        return textAt(plan::planApp(cluster.app(), observed).status, "/conditions/0/status");
    };
    ASSERT_EQ(ready(), "True");
    for (auto& child : observed.children) {
        if (textAt(child, "/kind") == "Pod" && plan::tierOf(child) == "canary") {
            child["metadata"]["ownerReferences"][0]["uid"] = "of an earlier ReplicaSet";
        }
    }
    EXPECT_EQ(ready(), "False");
}

TEST(FaultsOfWalks, ARevertIsReadyOnlyOnceTheBalancersHaveEndedTheShare) {
    ModelCluster cluster(R"({"web": {"image": "shop:1", "canary": {}}})");
    cluster.settle();
    cluster.edit(kSecondImage);
    ASSERT_TRUE(reachesStep(cluster, "Testing"));
    cluster.reconcileAfter(std::chrono::seconds(1));
    cluster.distortPlan = keepShares;
    cluster.edit(R"({"web": {"image": "shop:1"}})");
    for (int i = 0; i < 3; ++i) {
        cluster.reconcileAfter(std::chrono::seconds(1));
        EXPECT_FALSE(cluster.isReady());
    }
    cluster.distortPlan = [](plan::Plan& /*planned*/) {};
    cluster.reconcileAfter(std::chrono::seconds(1));
    cluster.settle();
    EXPECT_TRUE(cluster.isReady()) << cluster.status();
}

TEST(FaultsOfWalks, ACanaryPodThatNeverEndsHoldsUpNoFinishedRelease) {
    ModelCluster cluster(R"({"web": {"image": "shop:1", "canary": {}}})");
    cluster.settle();
    cluster.edit(kSecondImage);
    ASSERT_TRUE(reachesStep(cluster, "Testing"));
    Json stuck;
    for (const auto& [name, pod] : cluster.all("Pod")) {
        stuck = pod.tier() == "canary" ? pod.object : stuck;
    }
    cluster.edit(R"({"web": {"image": "shop:3"}})");
    cluster.settle();
    auto observed = cluster.observe();
    stuck["metadata"]["deletionTimestamp"] = base::formatTime(observed.now);
    observed.children.push_back(stuck);
    EXPECT_EQ(textAt(plan::planApp(cluster.app(), observed).status, "/conditions/0/status"),
              "True");
}

TEST(FaultsOfWalks, TheMistakeOfADroppedTierStallsNothing) {
    expectEveryPromiseKept({stepOf(R"({"database": {}})"),
                            stepOf(R"({"web": {"image": "shop:2"}, "database":
                    {"parameters": [{"name": "autovacuum_analyze_scale_factor", "value": "b"}]}})"),
                            stepOf(R"({"web": {"image": "shop:3"}, "database": null})")});
}

TEST(FaultsOfWalks, AWorkerThatBecameASingletonMakesWayForItsSuccessor) {
    for (const int rounds : {8, 10, 12, 14}) {
        expectEveryPromiseKept(
            {stepOf(R"({"web": {"canary": {}}, "bucket": {}, "workers": [{"name": "a"}]})"),
             stepOf(R"({"bucket": {"external": {"secretName": "b"}},
                        "envFrom": [{"secretRef": {"name": "b"}}],
                        "workers": [{"name": "a", "singleton": true}]})",
                    rounds),
             stepOf(R"({"workers": [{"name": "b", "singleton": true}]})")});
    }
}

TEST(FaultsOfWalks, ARefusedPoolerIsNotBoundBeforeTheTimelineIsKnownAgain) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}, "database": {}})");
    cluster.settle();
    cluster.silence("database");
    cluster.loseStatus();
    cluster.reconcileAfter(std::chrono::seconds(1));
    cluster.edit(
        R"({"web": {"image": "shop:2"}, "database": {"pooler": {"mode": "Transaction", "replicas": 5}}})");
    for (int i = 0; i < 3; ++i) {
        cluster.reconcileAfter(std::chrono::seconds(1));
    }
    ASSERT_FALSE(cluster.lastPlan().refusals.empty());
    EXPECT_EQ(base::dumpJson(cluster.find("Deployment", "shop-web")->object).find("shop-pooler"),
              std::string::npos);
}

TEST(FaultsOfWalks, APromotionEndsWithoutWebPods) {
    for (const int rounds : {3, 6, 9, 12}) {
        expectEveryPromiseKept({stepOf(kWithCanary), stepOf(kSecondImage, rounds),
                                stepOf(R"({"web": {"replicas": 0}})")});
    }
}

TEST(FaultsOfWalks, AnImageThatWasOnlyAskedForInAPauseEndsNoRelease) {
    for (const int rounds : {2, 9, kUntilRest}) {
        expectEveryPromiseKept(
            {stepOf(kSecondImage, rounds),
             stepOf(R"({"web": {"image": "shop:1"}, "management": "Observe"})", 9),
             stepOf(R"({"web": {"image": "shop:2"}, "management": null})")},
            4);
    }
}

// A worker's route brings a load balancer, and with it another URL and Secret of the bucket.
constexpr const char* kBucketOnHost =
    R"({"bucket": {}, "loadBalancer": {"exposure": "Ingress", "host": "a"}})";

TEST(FaultsOfWalks, AHeldReleaseGetsItsOwnBindingOfTheBucket) {
    expectEveryPromiseKept({stepOf(kBucketOnHost), stepOf(R"({"migration": {"command": ["a"]},
        "workers": [{"name": "a", "http": {"port": 1, "path": "/b"}}]})")});
}

TEST(FaultsOfWalks, AReleaseThatDropsTheLastRouteGetsItsBindingOfTheBucket) {
    expectEveryPromiseKept(
        {stepOf(R"({"workers": [{"name": "a", "http": {"port": 1, "path": "/b"}}]})"),
         stepOf(kBucketOnHost), stepOf(R"({"workers": null})")});
}

TEST(FaultsOfWalks, ACacheThatHasOnlyItsServicesYetMayGoAtOnce) {
    for (const int rounds : {1, 2, 3}) {
        expectEveryPromiseKept(
            {stepOf(R"({"cache": {"purpose": "Session"}})", rounds), stepOf(R"({"cache": null})")},
            12);
    }
}

}  // namespace
}  // namespace model_test
