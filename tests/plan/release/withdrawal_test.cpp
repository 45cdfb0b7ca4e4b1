// What happens after a canary has withdrawn a release, in a simulated cluster.
#include <gmock/gmock.h>

#include "plan/release/canary_cluster.h"

namespace withdrawal_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using base::textAt;
using testing::AllOf;
using testing::HasSubstr;

class CanaryWithdrawal : public CanaryCluster {};

TEST_F(CanaryWithdrawal, AWithdrawnReleaseStaysOutThroughScalingNodeLossAndALostStatus) {
    begin();
    withdraw();
    cluster_.app.web.replicas = 9;
    steps();
    EXPECT_EQ(cluster_.available("web"), 9);
    cluster_.breakPods("shop-web");
    pass(60s);
    cluster_.mendPods("shop-web");
    cluster_.app.maintenance.enabled = true;
    steps();
    cluster_.app.maintenance.enabled = false;
    cluster_.app.remember(Json::object());
    cluster_.app.status.conditions = {};
    step();
    EXPECT_THAT(said("message"), HasSubstr("8 of 10"));
    pass(600s);
    EXPECT_EQ(reason() + share(), "ReleaseWithdrawn");
    EXPECT_EQ(images(), "shop:1 shop:1 shop:1");
    EXPECT_EQ(cluster_.available("web"), 9);

    release("shop:1");
    steps();
    EXPECT_EQ(recordedStep() + " " + reason(), "Idle Ready");
    EXPECT_EQ(replicas("shop-canary"), -1);
}

TEST_F(CanaryWithdrawal, TheOldReleaseCoversALostZoneAndFillsANewOne) {
    begin(kWeb, R"({"zones":[{"name":"z1"},{"name":"z2"}]})");
    withdraw();
    cluster_.breakPods("shop-web-z2");
    pass(60s);
    for (int i = 0; i < 5; ++i) {
        step();
        EXPECT_EQ(replicas("shop-web-z1"), 6);
    }
    EXPECT_NE(plan::annotationOf(*cluster_.find("Deployment", "shop-web-z2"),
                                 "scalableapp.dev/zone-lost"),
              "");
    cluster_.mendPods("shop-web-z2");
    steps();
    EXPECT_EQ(replicas("shop-web-z1"), 3);
    cluster_.app.zones.push_back(cluster_.app.zones.back());
    cluster_.app.zones.back().name = "z3";
    steps();
    EXPECT_EQ(image("shop-web-z3"), "shop:1");
    EXPECT_THAT(base::dumpJson(*cluster_.find("Deployment", "shop-web-z3")),
                AllOf(HasSubstr(R"("values":["z3"])"), testing::Not(HasSubstr("z1"))));
    EXPECT_EQ(replicas("shop-web-z3"), 2);
    EXPECT_EQ(reason(), "ReleaseWithdrawn");
}

TEST_F(CanaryWithdrawal, WhatTheNewReleaseDropsStaysUntilItsPromotion) {
    begin();
    auto spec = base::parseJson(kOthers).value();
    spec["cache"] = Json::object();
    cluster_.spec(app(kWeb, base::dumpJson(spec)));
    steps();
    const auto servers = plan::childrenOf(cluster_.seen, "cache").size();
    ASSERT_GT(servers, 0U);
    cluster_.app.cache.reset();
    cluster_.app.workers.clear();
    cluster_.app.jobs.clear();
    withdraw();
    EXPECT_EQ(plan::childrenOf(cluster_.seen, "cache").size(), servers);
    ASSERT_TRUE(cluster_.has("CronJob", "shop-job-report"));
    EXPECT_EQ(images(), "shop:1 shop:1 shop:1");
    request("promote");
    EXPECT_EQ(image("shop-worker-mail"), "");
    EXPECT_FALSE(cluster_.has("CronJob", "shop-job-report"));
}

TEST_F(CanaryWithdrawal, AWithdrawalHidesNoOtherCause) {
    begin();
    withdraw();
    cluster_.app.loadBalancer.overrides.podTemplatePatch = "[]";
    steps();
    EXPECT_EQ(reason(), "InvalidPatch");
    EXPECT_EQ(condition(cluster_.last, "CanaryReady")->reason, "ReleaseWithdrawn");
}

TEST_F(CanaryWithdrawal, TheOldPodsKeepTheirHealthCheck) {
    begin();
    cluster_.app.web.health.path = "/up";
    withdraw();
    const auto config = textAt(*cluster_.find("Deployment", "shop-lb"),
                               "/spec/template/metadata/annotations/scalableapp.dev~1haproxy.cfg");
    const auto canary = config.find("\nbackend canary");
    EXPECT_THAT(config.substr(0, canary), HasSubstr(R"(uri "/healthz")"));
    EXPECT_THAT(config.substr(canary), HasSubstr(R"(uri "/up")"));
}

TEST_F(CanaryWithdrawal, EdgesKeepTheHealthCheckOfTheOldPods) {
    begin();
    cluster_.app.web.health.path = "/only-in-the-new-release";
    withdraw();
    cluster_.app.cdn = app(kWeb, R"({"cdn":{"paths":[{"match":"/a","ttlSeconds":1}]}})").cdn;
    steps();
    ASSERT_TRUE(cluster_.has("Deployment", "shop-edge"));
    const auto edges = base::dumpJson(*cluster_.find("Deployment", "shop-edge"));
    EXPECT_EQ(edges.find("/only-in-the-new-release"), std::string::npos);
}

TEST_F(CanaryWithdrawal, AnyChangeToTheReleaseTestsItAgain) {
    begin();
    withdraw();
    cluster_.app.web.health.path = "/up";
    steps();
    EXPECT_EQ(recordedStep() + " " + image(), "Testing shop:1");
    withdraw();
    cluster_.app.web.resources.limits["memory"] = "1Gi";
    steps();
    EXPECT_EQ(recordedStep() + " " + image(), "Testing shop:1");
}

TEST_F(CanaryWithdrawal, ADeletedDeploymentReturnsWithTheLastPromotedRelease) {
    begin();
    test("shop:1.5");
    pass(30s);
    withdraw();
    std::erase_if(cluster_.seen.children,
                  [](const Json& child) { return plan::tierOf(child) == "web"; });
    steps();
    EXPECT_EQ(recordedStep() + " " + image(), "Withdrawn shop:1.5");
}

}  // namespace
}  // namespace withdrawal_test
