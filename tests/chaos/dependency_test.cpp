// A Dependency fault in the cluster in memory: its pods, its evidence, and its verdicts.
#include <gmock/gmock.h>

#include "api/labels.h"
#include "chaos/faults/fault.h"
#include "chaos/model/kinds.h"
#include "chaos/support/cases.h"
#include "chaos/support/samples.h"

namespace chaos::fake {
namespace {

using testing::HasSubstr;

class DependencyFault : public testing::Test {
  protected:
    void start(const char* patch = "{}", const char* appPatch = "{}") {
        auto one = faultCase("Dependency");
        one.spec.merge_patch(base::parseJson(patch).value());
        prepare(cluster, one);
        cluster.server->edit(kScalableApps, {"ns", "shop"}, [&](base::Json& app) {
            app.merge_patch(base::parseJson(appPatch).value());
        });
        cluster.driveUntil(
            [&] { return status("/phase") == "Observing" || status("/phase") == "Done"; });
    }
    std::string status(const std::string& pointer) const {
        return cluster.runs().empty() ? ""
                                      : base::textAt(cluster.runs().front(), "/status" + pointer);
    }
    std::string outcome() {
        cluster.drive();
        EXPECT_EQ(cluster.leftovers(), std::vector<std::string>());
        EXPECT_EQ(cluster.podDeletes(), 0U);
        return status("/verdict") + " " + status("/reason") + ": " + status("/reasons/0");
    }
    base::Json podOf(const std::string& role) const {
        return cluster.server->find(kPods, {"ns", "try-1-" + role}).value();
    }

    Cluster cluster;
};

TEST_F(DependencyFault, OnlyTheProbeReachesTheTwin) {
    start();
    const auto twin = podOf("twin");
    EXPECT_EQ(topology::labelOf(twin, api::kAppLabel), "shop");
    EXPECT_EQ(topology::labelOf(twin, api::kTierLabel) + topology::labelOf(twin, "visited-by"), "");
    EXPECT_EQ(base::textAt(twin, "/metadata/annotations/vault~1role"), "shop");
    EXPECT_EQ(base::textAt(twin, "/spec/hostAliases/0/hostnames/0"), "shop-pg-rw.ns.svc");
    EXPECT_EQ(base::textAt(twin, "/spec/initContainers/0/image"), "scalableapp:test");
    EXPECT_EQ(base::textAt(twin, "/spec/initContainers/1/name"), "assets");
    EXPECT_EQ(base::at(twin, "/spec/topologySpreadConstraints"), nullptr);
    EXPECT_THAT(
        base::dumpJson(podOf("probe")),
        testing::AllOf(HasSubstr("--url=http://10.0.0.7:8080/"), HasSubstr("Host: shop.ns.svc")));
    EXPECT_THAT(outcome(), HasSubstr("Resilient"));
    EXPECT_EQ(base::intAt(cluster.runs().front(), "/status/measurements/relayedConnections"), 3);
}

// The addresses are those in the application's bindings.
TEST(DependencyRoutes, CoverEachServerOfTheApplication) {
    for (const auto& [name, address] : {std::pair("Database", "shop-pooler.ns.svc:5432"),
                                        std::pair("Cache", "shop-redis-rw.ns.svc:6379"),
                                        std::pair("Sessions", "shop-sessions-rw.ns.svc:6379"),
                                        std::pair("Queue", "shop-queue.ns.svc:5672"),
                                        std::pair("Bucket", "shop-bucket.ns.svc:7070")}) {
        Cluster cluster;
        auto one = faultCase("Dependency");
        one.spec["fault"]["dependency"]["name"] = name;
        prepare(cluster, one);
        cluster.server->edit(kScalableApps, {"ns", "shop"}, [](base::Json& app) {
            app["spec"]["cache"]["purpose"] = "CacheAndSession";
            app["spec"]["queue"]["queues"][0]["name"] = "orders";
            app["spec"]["bucket"] = base::Json::object();
        });
        const auto twin = [&] { return cluster.server->find(kPods, {"ns", "try-1-twin"}); };
        cluster.driveUntil([&] { return twin().has_value(); });
        EXPECT_THAT(base::dumpJson(twin().value()), HasSubstr(std::string("=") + address)) << name;
    }
}

TEST_F(DependencyFault, AnOutsideHostOnALowPortNeedsNoPrivilege) {
    start(R"({"fault": {"dependency": {"name": null, "host": "api.example.com"}}})");
    EXPECT_EQ(base::textAt(podOf("twin"), "/spec/initContainers/0/args/2"),
              "--route=127.77.0.1=api.example.com:443");
    EXPECT_EQ(base::textAt(podOf("twin"), "/spec/securityContext/sysctls/0/name"),
              "net.ipv4.ip_unprivileged_port_start");
}

TEST_F(DependencyFault, EveryPodOfTheRunGetsTheOverrides) {
    start(R"({"load": {"overrides": {
        "labels": [{"name": "team", "value": "blue"}], "nodeSelector": {"pool": "a"},
        "annotations": [{"name": "mesh", "value": "off"}], "tolerations": [{"operator": "Exists"}]}}})");
    for (const char* role : {"twin", "probe", "step"}) {
        const auto object = podOf(role);
        EXPECT_EQ(topology::labelOf(object, "team") +
                      base::textAt(object, "/spec/nodeSelector/pool") +
                      base::textAt(object, "/metadata/annotations/mesh") +
                      base::textAt(object, "/spec/tolerations/0/operator"),
                  "blueaoffExists")
            << role;
    }
}

constexpr const char* kWebOnChosenNodes = R"({"spec": {"web": {"overrides": {"nodeSelector": {
    "kubernetes.io/arch": "arm64", "kubernetes.io/hostname": "n1", "topology.kubernetes.io/zone": "z1"}}}}})";

TEST_F(DependencyFault, PodsSelectNodesAsTheWebPodsDoExceptForZoneAndHost) {
    start("{}", kWebOnChosenNodes);
    for (const char* role : {"probe", "step"}) {
        EXPECT_EQ(base::dumpJson(podOf(role)["spec"]["nodeSelector"]),
                  R"({"kubernetes.io/arch":"arm64"})")
            << role;
    }
}

TEST_F(DependencyFault, ANodeSelectorOfTheRunReplacesThatOfTheWebPods) {
    start(R"({"load": {"overrides": {"nodeSelector": {"pool": "a"}}}})", kWebOnChosenNodes);
    EXPECT_EQ(base::dumpJson(podOf("probe")["spec"]["nodeSelector"]), R"({"pool":"a"})");
}

TEST_F(DependencyFault, TakesNoLabelOfOurs) {
    auto spec = faultCase("Dependency").spec;
    spec["load"]["overrides"]["labels"].push_back({{"name", api::kTierLabel}, {"value", "web"}});
    EXPECT_THAT(api::parseChaosSpec({{"spec", spec}}).error().message,
                HasSubstr("belong to the operator"));
}

TEST_F(DependencyFault, ProvesNothingWithoutARelayedConnection) {
    cluster.relayedConnections = 0;
    start();
    EXPECT_THAT(outcome(), HasSubstr("Inconclusive TargetMissed: no connection to Database"));
}

TEST_F(DependencyFault, FailsIfTheHealthCheckNeedsTheServer) {
    start();
    cluster.twinIsReady = false;
    cluster.drive(3);
    cluster.twinIsReady = true;
    EXPECT_THAT(outcome(), HasSubstr("Failed ReadinessLost"));
}

TEST_F(DependencyFault, SaysWhenTheTwinDoesNotStart) {
    cluster.twinIsReady = false;
    start();
    EXPECT_THAT(outcome(), HasSubstr("Inconclusive TwinNotReady"));
}

TEST_F(DependencyFault, SaysWhyTheTwinCrashes) {
    cluster.twinIsReady = false;
    cluster.eachTurn = [&] {
        cluster.server->tryToEdit(kPods, {"ns", "try-1-twin"}, [](base::Json& twin) {
            twin["status"]["containerStatuses"] =
                base::parseJson(R"([{"name": "web", "restartCount": 2,
                "state": {"running": {}}, "lastState": {"terminated": {"exitCode": 3, "reason": "Error"}}}])")
                    .value();
        });
    };
    start();
    EXPECT_THAT(outcome(), HasSubstr("not ready: container web keeps exiting, last with code 3"));
}

TEST_F(DependencyFault, IsRefusedOnThePortOfTheApplication) {
    start(R"({"fault": {"dependency": {"name": null, "host": "prices", "port": 8080}}})");
    EXPECT_THAT(outcome(),
                HasSubstr("NoTarget: spec.fault.dependency: the relay for prices needs port 8080"));
    EXPECT_EQ(status("/twinPodUID"), "");
}

TEST_F(DependencyFault, ProvesNothingIfTheTwinIsLost) {
    start();
    cluster.server->drop(kPods, {"ns", "try-1-twin"});
    EXPECT_THAT(outcome(), HasSubstr("the copy of a web pod ended"));
}

TEST_F(DependencyFault, IsRefusedWithoutItsServerOrItsChartValue) {
    start(R"({"fault": {"dependency": {"name": "Queue"}}})");
    EXPECT_THAT(outcome(),
                HasSubstr("runs no Queue for ScalableApp \"shop\": choose Database, or"));
    const auto refusal = faults::named("Dependency")->refuses({}, {});
    EXPECT_THAT(refusal.value().message, HasSubstr("chaos.dependencyFaults"));
}

}  // namespace
}  // namespace chaos::fake
