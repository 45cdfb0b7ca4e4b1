// What edges say of their epoch, their origins and their counts becomes conditions and metrics.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcile/world.h"

namespace {

using base::Json;
using test::World;
using testing::HasSubstr;

void say(World& world, const std::string& epoch, int originStatus) {
    world.answers["cdn/epoch/edge-1"] = {200, epoch};
    world.answers["cdn/origin/0/edge-1"] = {originStatus, ""};
    world.reconciler.wake({"ns", "shop"});
}

Json edgePod(World& world, const std::string& name) {
    Json pod{{"apiVersion", "v1"},
             {"kind", "Pod"},
             {"metadata",
              {{"name", name},
               {"namespace", "ns"},
               {"labels", {{"scalableapp.dev/app", "shop"}, {"scalableapp.dev/tier", "cdn"}}}}},
             {"status",
              {{"phase", "Running"},
               {"podIP", "10.0.0.1"},
               {"conditions", Json::array({{{"type", "Ready"}, {"status", "True"}}})}}}};
    auto deployment = *world.find("Deployment", "shop-edge");
    Json set{{"apiVersion", "apps/v1"},
             {"kind", "ReplicaSet"},
             {"metadata",
              {{"name", "shop-edge-1"},
               {"namespace", "ns"},
               {"labels", pod["metadata"]["labels"]},
               {"ownerReferences", Json::array({{{"apiVersion", "apps/v1"},
                                                 {"kind", "Deployment"},
                                                 {"name", "shop-edge"},
                                                 {"uid", deployment["metadata"]["uid"]},
                                                 {"controller", true}}})}}}};
    auto made = world.put(set);
    pod["metadata"]["ownerReferences"] = Json::array({{{"apiVersion", "apps/v1"},
                                                       {"kind", "ReplicaSet"},
                                                       {"name", "shop-edge-1"},
                                                       {"uid", made["metadata"]["uid"]},
                                                       {"controller", true}}});
    return world.put(pod);
}

void runWithEdge(World& world) {
    world.servePods();
    Json app = test::app();
    app["spec"]["cdn"] = {{"paths", Json::array({{{"match", "/a"}, {"ttlSeconds", 60}}})}};
    world.put(app);
    world.settle();
    edgePod(world, "edge-1");
    world.settle();
}

TEST(Edges, AreToldTheEpochOnceAndCountWhenTheySaySo) {
    World world;
    runWithEdge(world);
    auto told = (*world.find("Pod", "edge-1"))["metadata"]["annotations"]["scalableapp.dev/epoch"];
    EXPECT_EQ(told, (*world.find("ScalableApp", "shop"))["status"]["cdn"]["epoch"]);
    EXPECT_EQ(world.condition("CDNReady")["reason"], "Purging");
    say(world, told, 200);
    world.settle();
    EXPECT_EQ(world.condition("CDNReady")["status"], "True");
    auto before = world.server->mutations();
    world.pass();
    EXPECT_EQ(world.server->mutations(), before) << "nothing is written at rest";
}

TEST(Edges, ThatReachNoOriginAreAMetric) {
    World world;
    runWithEdge(world);
    const std::string metric = R"(scalableapp_serving_stale{name="shop",namespace="ns"} )";
    for (bool reached : {true, false}) {
        say(world, "e", reached ? 200 : 502);
        world.settle();
        EXPECT_THAT(world.metrics.text(), HasSubstr(metric + (reached ? "0" : "1")));
    }
}

}  // namespace
