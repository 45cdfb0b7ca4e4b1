// A short test for each fault that a random walk has found.
#include <gmock/gmock.h>

#include <algorithm>

#include "plan/common/children.h"
#include "plan/model/short_walks.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kRemoveEdges = R"({"cdn": null})";

TEST(FaultsOfWalks, EdgesThatComeInMaintenanceLeadToThePage) {
    expectEveryPromiseKept({stepOf(kEnterMaintenance), stepOf(kAddEdges)});
}

TEST(FaultsOfWalks, EdgesThatGoInMaintenanceLeaveThePage) {
    expectEveryPromiseKept({stepOf(kAddEdges, 0), stepOf(kEnterMaintenance), stepOf(kRemoveEdges)});
}

TEST(FaultsOfWalks, LoadBalancersThatFailInMaintenanceAreNotBypassed) {
    expectEveryPromiseKept(
        {stepOf(kEnterMaintenance), stepOf("{}", kUntilRest, Mishap::BalancersFail)});
}

TEST(FaultsOfWalks, MaintenanceThatBeginsAgainWaitsForTheBalancersOfItsPause) {
    for (const int rounds : {2, 3, 4}) {
        expectEveryPromiseKept({stepOf(R"({"loadBalancer": {"algorithm": "RoundRobin"}})", 0),
                                stepOf(kEnterMaintenance),
                                stepOf(R"({"maintenance": null})", rounds),
                                stepOf(kEnterMaintenance)});
    }
}

TEST(FaultsOfWalks, MaintenanceLeavesJobsAndWorkersAsItFoundThem) {
    expectEveryPromiseKept(
        {stepOf(R"({"jobs": [{"name": "a", "schedule": "@daily", "command": ["a"]}],
                    "workers": [{"name": "a", "http": {"port": 80, "path": "/a"}}]})"),
         stepOf(R"({"workers": [{"name": "a"}], "maintenance": {"enabled": true}})"),
         stepOf(R"({"maintenance": null})")});
}

TEST(FaultsOfWalks, ALowerMinimumHoldsWithATargetForRequestsOnceMaintenanceHasEnded) {
    expectEveryPromiseKept(
        {stepOf(R"({"web": {"autoscaling": {"maxReplicas": 5, "targetConcurrentRequests": 6}}})"),
         stepOf(
             R"({"web": {"autoscaling": {"minReplicas": 1}}, "maintenance": {"enabled": true}})"),
         stepOf(R"({"maintenance": null})")},
        1);
}

TEST(FaultsOfWalks, ACrashBetweenTwoRemovalsLeavesNoServiceWithoutPods) {
    for (int writes = 1; writes <= 4; ++writes) {
        ModelCluster cluster(R"({"web": {"image": "shop:1"}, "database": {"pooler": {}}})");
        cluster.settle();
        Promises promises(cluster);
        cluster.distortPlan = [&](const plan::Plan& planned) {
            if (std::ranges::count(planned.removals, "Deployment", &plan::Removal::kind) > 0) {
                cluster.crashOperatorAfter(writes);
            }
        };
        cluster.edit(R"({"database": {"pooler": null}})");
        promises.noteEdit();
        cluster.settle();
        EXPECT_EQ(cluster.find("Service", "shop-pooler"), nullptr);
    }
}

TEST(FaultsOfWalks, ReadsGoOnWhileTheOnlyStandbyIsReplaced) {
    expectEveryPromiseKept({stepOf(R"({"database": {"replicas": 1}})"),
                            stepOf(R"({"database": {"resources": {"requests": {"cpu": "2"}}}})")});
}

TEST(FaultsOfWalks, ReadsGoOnWhileTheOnlyStandbyIsPromoted) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}, "database": {"replicas": 1}})");
    cluster.settle();
    const auto roleOfReaders = [&](const plan::Observed& observed) {
        const auto intents = plan::planApp(cluster.app(), observed).intents;
        const auto service = std::ranges::find(intents, "shop-pg-ro", [](const auto& intent) {
            return textAt(intent.object, "/metadata/name");
        });
        return textAt(service->object, "/spec/selector/scalableapp.dev~1role");
    };
    auto observed = cluster.observe();
    ASSERT_EQ(roleOfReaders(observed), "replica");
    std::erase_if(observed.children, [](const Json& child) {
        return textAt(child, "/kind") == "Pod" &&
               textAt(child, "/metadata/labels/scalableapp.dev~1role") == "primary";
    });
    EXPECT_EQ(roleOfReaders(observed), "");
}

TEST(FaultsOfWalks, ZeroReplicasAreReadyOnlyOnceThePodsHaveGone) {
    expectEveryPromiseKept({stepOf(R"({"web": {"autoscaling": {"maxReplicas": 6}}})"),
                            stepOf(R"({"web": {"autoscaling": null, "replicas": 0}})")});
}

TEST(FaultsOfWalks, ADroppedTierOutlivesTheWebPodsThatZonesReplace) {
    expectEveryPromiseKept({stepOf(R"({"cache": {"highlyAvailable": false}})"),
                            stepOf(R"({"maintenance": {"enabled": true}})", 2),
                            stepOf(R"({"cache": null, "zones": [{"name": "a"}, {"name": "b"}]})")},
                           4);
}

TEST(FaultsOfWalks, ATierThatComesAndGoesWhileAWorkerLeavesOutlivesItsWebPods) {
    for (const int rounds : {4, 6, 8}) {
        expectEveryPromiseKept({stepOf(R"({"workers": [{"name": "a"}]})"),
                                stepOf(R"({"workers": null, "web": {"image": "shop:2"}})", 2),
                                stepOf(R"({"cache": {"highlyAvailable": false}})", rounds),
                                stepOf(R"({"cache": null})")});
    }
}

TEST(FaultsOfWalks, ATierThatOnlyACanaryHasOutlivesItsPods) {
    for (const int rounds : {6, 9, 12}) {
        expectEveryPromiseKept(
            {stepOf(kWithCanary),
             stepOf(R"({"cache": {"highlyAvailable": false}, "web": {"image": "shop:2"}})", rounds),
             stepOf(R"({"cache": null})")});
    }
}

TEST(FaultsOfWalks, AServerThatOnlyACanaryUsesOutlivesItWhileItsTierStays) {
    for (const auto& [added, replaced] :
         {std::pair(R"({"bucket": {}})", R"({"bucket": {"external": {"secretName": "s3"}}})"),
          std::pair(R"({"cache": {"highlyAvailable": false, "purpose": "Cache"}})",
                    R"({"cache": {"purpose": "Session"}})")}) {
        expectEveryPromiseKept(
            {stepOf(kWithCanary), stepOf(kSecondImage, 0), stepOf(added, 12), stepOf(replaced)});
    }
}

std::string removalsPendingIn(const ModelCluster& cluster) {
    std::string out;
    for (const auto& warning : base::arrayAt(cluster.status(), "/warnings")) {
        out += textAt(warning, "/reason") == "RemovalPending" ? textAt(warning, "/message") : "";
    }
    return out;
}

TEST(FaultsOfWalks, ADroppedPoolerSaysWhatItWaitsFor) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}, "database": {"pooler": {}}})");
    cluster.settle();
    cluster.edit(R"({"web": {"image": "broken:1"}, "database": {"pooler": null}})");
    cluster.settle();
    EXPECT_EQ(removalsPendingIn(cluster),
              "`database.pooler` is no longer in the spec, but keeps running until the pods that "
              "use its Secret have ended; to remove it now: kubectl delete deployment "
              "shop-pooler -n ns");
    cluster.edit(kSecondImage);
    cluster.settle();
    EXPECT_EQ(cluster.find("Deployment", "shop-pooler"), nullptr);
    EXPECT_EQ(removalsPendingIn(cluster), "");
}

TEST(FaultsOfWalks, AReferenceInTheSpecKeepsADroppedPoolerButNoServerWithData) {
    ModelCluster cluster(
        R"({"database": {"replicas": 0, "pooler": {}}, "web": {"image": "shop:1", "env": [
        {"name": "A", "valueFrom": {"secretKeyRef": {"name": "shop-pooler", "key": "uri"}}},
        {"name": "B", "valueFrom": {"secretKeyRef": {"name": "shop-database", "key": "uri"}}}]}})");
    cluster.settle();
    cluster.edit(R"({"database": {"pooler": null}})");
    cluster.settle();
    EXPECT_THAT(removalsPendingIn(cluster),
                testing::HasSubstr("until the spec no longer refers to the Secret shop-pooler"));
    cluster.edit(R"({"database": null})");
    cluster.settle();
    EXPECT_EQ(cluster.find("StatefulSet", "shop-pg"), nullptr);
    EXPECT_EQ(cluster.find("Deployment", "shop-pooler"), nullptr);
}

TEST(FaultsOfWalks, ADroppedPoolerOutlivesAMissingStatefulSet) {
    ModelCluster cluster(
        R"({"web": {"image": "shop:1"}, "database": {"replicas": 0, "pooler": {}}})");
    cluster.settle();
    cluster.edit(R"({"database": {"pooler": null}})");
    auto observed = cluster.observe();
    std::erase_if(observed.children,
                  [](const Json& child) { return textAt(child, "/kind") == "StatefulSet"; });
    const auto removals = plan::planApp(cluster.app(), observed).removals;
    EXPECT_EQ(std::ranges::count(removals, "shop-pooler", &plan::Removal::name), 0);
}

TEST(FaultsOfWalks, AJobKeepsEveryClusterOfADroppedDatabase) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}, "database": {"replicas": 0}})");
    cluster.settle();
    auto observed = cluster.observe();
    const auto addCopy = [&](const char* kind, const char* tier, const char* asTier) {
        Json copy = *std::ranges::find_if(observed.children, [&](const Json& child) {
            return textAt(child, "/kind") == kind && plan::tierOf(child) == tier;
        });
        copy["metadata"]["name"] = std::string("of-") + asTier;
        copy["metadata"]["labels"]["scalableapp.dev/tier"] = asTier;
        observed.children.push_back(std::move(copy));
    };
    addCopy("StatefulSet", "database", "sharding");
    addCopy("Pod", "web", "jobs");
    std::erase_if(observed.children, [](const Json& child) {
        return plan::tierOf(child) == "web" || textAt(child, "/metadata/name") == "shop-release";
    });
    cluster.edit(R"({"database": null})");
    const auto removedSets = [&] {
        return std::ranges::count(plan::planApp(cluster.app(), observed).removals, "StatefulSet",
                                  &plan::Removal::kind);
    };
    EXPECT_EQ(removedSets(), 0);
    observed.children.back()["status"]["phase"] = "Succeeded";
    EXPECT_EQ(removedSets(), 2);
}

TEST(FaultsOfWalks, APoolerOutlivesPodsThatTheOperatorHasNotSeenYet) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}, "database": {"pooler": {}}})");
    cluster.settle();
    cluster.edit(R"({"database": {"pooler": null}})");
    auto observed = cluster.observe();
    std::erase_if(observed.children, [](const Json& child) {
        return textAt(child, "/kind") == "Pod" &&
               textAt(child, "/metadata/labels/scalableapp.dev~1tier") == "web";
    });
    const auto removals = plan::planApp(cluster.app(), observed).removals;
    EXPECT_EQ(std::ranges::count(removals, "shop-pooler", &plan::Removal::name), 0);
}

TEST(FaultsOfWalks, ATierThatReturnsBeforeItsRemovalLosesItsPinnedImage) {
    for (const auto* tier :
         {R"("queue": {"queues": [{"name": "a"}])", R"("cache": {"highlyAvailable": false)"}) {
        const auto with = [&](const char* rest) { return "{" + (tier + std::string(rest)) + "}}"; };
        expectEveryPromiseKept(
            {stepOf(with(R"(, "image": "a")").c_str()),
             stepOf(R"({"queue": null, "cache": null})", 4), stepOf(with("").c_str())},
            1);
    }
}

TEST(FaultsOfWalks, EdgesThatComeDuringARolloutArePurgedAtItsEnd) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}})");
    cluster.settle();
    cluster.holdNewPods("web");
    for (const char* edit : {kSecondImage, kAddEdges}) {
        cluster.edit(edit);
        cluster.settle();
    }
    const auto epochOfOldPods = textAt(cluster.status(), "/cdn/epoch");
    cluster.mendPods("web");
    cluster.settle();
    EXPECT_TRUE(cluster.isReady()) << cluster.status();
    EXPECT_NE(textAt(cluster.status(), "/cdn/epoch"), epochOfOldPods);
}

TEST(FaultsOfWalks, ARenamedQueueHasOnePolicy) {
    expectEveryPromiseKept(
        {stepOf(R"({"queue": {"queues": [{"name": "a"}]}})"),
         stepOf(R"({"queue": {"queues": [{"name": "b", "brokerName": "a", "deliveryLimit": 2}]},
                    "migration": {"command": ["migrate"]}})")},
        1);
}

TEST(FaultsOfWalks, NoPodIsBoundToATierThatIsRefused) {
    for (const auto& first : {stepOf("{}", 0), stepOf("{}"), stepOf(kWithCanary)}) {
        expectEveryPromiseKept({first, stepOf(kRefusedDatabase),
                                stepOf(R"({"database": {"replicas": 0, "resources": null}})")},
                               1);
    }
}

TEST(FaultsOfWalks, AReleaseWaitsForATierThatIsRefused) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"}})");
    cluster.settle();
    const auto before = cluster.runningTemplates();
    cluster.edit(kRefusedDatabase);
    cluster.settle();
    EXPECT_EQ(cluster.runningTemplates(), before);
    EXPECT_EQ(textAt(cluster.status(), "/rootCause/reason"), "MemoryTooSmall");
    cluster.edit(R"({"web": {"replicas": 5}})");
    cluster.settle();
    EXPECT_EQ(cluster.status()["web"]["ready"], 5) << "the release that serves is still managed";
}

TEST(FaultsOfWalks, NoPodIsBoundToThePoolerOfANewDatabaseWhileItIsRefused) {
    for (const auto& first : {stepOf("{}", 0), stepOf("{}")}) {
        expectEveryPromiseKept(
            {first, stepOf(R"({"database": {"replicas": 0, "pooler": {"poolSize": 10000}}})"),
             stepOf(R"({"database": {"pooler": {"poolSize": 5}}})")},
            1);
    }
}

TEST(FaultsOfWalks, AReleaseOfWorkersThatARefusedTierHoldsIsNotCalledReleased) {
    ModelCluster cluster(R"({"web": {"image": "shop:2", "canary": {}},
                             "workers": [{"name": "mail", "args": ["old"]}]})");
    cluster.settle();
    cluster.edit(kRefusedDatabase);
    cluster.edit(R"({"workers": [{"name": "mail", "args": ["new"]}]})");
    cluster.settle();
    EXPECT_EQ(textAt(cluster.status(), "/web/releases/1/outcome"), "RollingOut");
    cluster.edit(R"({"database": {"replicas": 0, "resources": null}})");
    cluster.settle();
    EXPECT_EQ(textAt(cluster.status(), "/web/releases/1/outcome"), "Released");
}

TEST(FaultsOfWalks, BackupsThatAreAddedLaterAwaitNoRestart) {
    expectEveryPromiseKept({stepOf(R"({"database": {"replicas": 0, "resources":
                                       {"requests": {"cpu": "2"}, "limits": {"memory": "2Gi"}}}})"),
                            stepOf(R"({"database": {"backup": {}}})")},
                           1);
}

// New edges must not get visitors while a load balancer would count each edge as one client.
TEST(FaultsOfWalks, RateLimitsHoldWhileEdgesComeAndGo) {
    ModelCluster cluster(R"({"web": {"image": "shop:1"},
                             "loadBalancer": {"algorithm": "RoundRobin"}})");
    cluster.settle();
    const auto tierBehind = [&](const char* service) {
        return textAt(cluster.find("Service", service)->object,
                      "/spec/selector/scalableapp.dev~1tier");
    };
    cluster.afterEachPlan = [&] {
        const bool throughEdges = tierBehind("shop") == "cdn";
        ASSERT_EQ(tierBehind(throughEdges ? "shop-origin" : "shop"), "loadBalancer");
    };
    cluster.edit(R"({"loadBalancer": {"image": "broken:1"}})");
    cluster.edit(kAddEdges);
    cluster.settle();
    EXPECT_EQ(tierBehind("shop"), "loadBalancer") << "its pods do not know the edges yet";
    cluster.edit(R"({"loadBalancer": {"image": null}})");
    cluster.settle();
    EXPECT_EQ(tierBehind("shop"), "cdn");
    cluster.edit(kRemoveEdges);
    cluster.settle();
    EXPECT_TRUE(cluster.isReady()) << cluster.status();
}

}  // namespace
}  // namespace model_test
