// `maxReplicas` is checked against what lies behind the web pods, and reaching it is reported.
#include "plan/capacity.h"

#include <gmock/gmock.h>

#include "plan/common/annotations.h"
#include "plan/objects.h"
#include "plan/simulation.h"
#include "plan/web/floor.h"

namespace capacity_test {
namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;

api::ScalableApp upTo(int most, const std::string& spec, const std::string& web = "") {
    return plan_test::app(R"({"image":"shop:1",)" + web + R"("autoscaling":{"maxReplicas":)" +
                              std::to_string(most) + "}}",
                          spec);
}

std::string limitOf(const api::ScalableApp& app) {
    const auto limit = plan::exceededPodLimit(app);
    return limit ? limit->text(app) : "";
}

std::string warningsIn(const plan::Plan& planned) {
    return base::arrayAt(planned.status, "/warnings").dump();
}

TEST(PodLimits, TheLowestIsNamedWithItsEdit) {
    EXPECT_EQ(limitOf(upTo(30, R"({"database":{},"cache":{}})")),
              "room for 7 of 30 web pods: database connections, assuming 10 for each web pod; add "
              "`database.pooler` with `mode: Transaction`, or raise `max_connections` in "
              "`database.parameters`");
    for (const auto& [spec, room, field] :
         {std::tuple{R"({"database":{}})", 7, "`database.pooler`"},
          {R"({"database":{"parameters":[{"name":"max_connections","value":"205"}]}})", 16,
           "`max_connections`"},
          {R"({"database":{"pooler":{"mode":"Transaction"}}})", 160,
           "`database.pooler.maxClientConnections`"},
          {R"({"database":{"pooler":{}}})", 6, "`database.pooler.mode: Transaction`"},
          {R"({"database":{"pooler":{"poolSize":20}}})", 3, "`database.pooler.poolSize`"},
          {R"({"database":{"pooler":{"mode":"Transaction"}},"cache":{}})", 122,
           "`cache.memoryMiB`"},
          {R"({"queue":{"replicas":1,"queues":[{"name":"a"}]}})", 819,
           "`queue.resources.limits.memory`"},
          {R"({"loadBalancer":{"algorithm":"RoundRobin"}})", 500, "`zones`"}}) {
        EXPECT_EQ(limitOf(upTo(room, spec)), "") << spec;
        EXPECT_THAT(limitOf(upTo(room + 1, spec)), HasSubstr(field)) << spec;
    }
    EXPECT_THAT(limitOf(upTo(400, R"({"resilience":{"bulkhead":{"maxConcurrentRequests":1000}}})")),
                HasSubstr("`loadBalancer.replicas`"));
}

TEST(PodLimits, LeaveRoomForWorkersJobsAndACanary) {
    const auto roomWith = [](const std::string& spec, const std::string& web = "") {
        return plan::podLimitsOf(
                   upTo(5, R"({"database":{"pooler":{"mode":"Transaction"}})" + spec + "}", web))
            .front()
            .webPods;
    };
    EXPECT_EQ(roomWith(R"(,"workers":[{"name":"a","replicas":400}])"), 80);
    EXPECT_EQ(roomWith(R"(,"workers":[{"name":"a","replicas":1000}])"), 0);
    EXPECT_EQ(roomWith(R"(,"jobs":[{"name":"a","schedule":"@daily","command":["a"]}])"), 159);
    EXPECT_EQ(roomWith("", R"("canary":{"percent":25},)"), 132);
}

class MeasuredConnections : public testing::Test {
  protected:
    // The warnings after the primary has counted so many from one of that many web pods.
    std::string warningsAfter(int connections, int pods) {
        auto seen = plan_test::seenAfter(app_);
        (*plan_test::find(seen, "Deployment", "shop-web"))["status"]["readyReplicas"] = pods;
        (*plan_test::find(seen, "Pod"))["status"]["podIP"] = "10.0.0.7";
        const Json clients{{"10.0.0.7", connections}, {"10.9.9.9", 50}};
        seen.answers["web/connections/shop-pg-0"] = {200, base::dumpJson({{"clients", clients}})};
        for (int i = 0; i < 2; ++i) {
            last_ = plan::planApp(app_, seen);
            app_.remember(last_.status);
        }
        return warningsIn(last_);
    }

    api::ScalableApp app_ = upTo(12, R"({"database":{}})");
    plan::Plan last_;
};

TEST_F(MeasuredConnections, ReplaceTheGuessOnceThePodsWereBusy) {
    EXPECT_THAT(warningsAfter(1, 2),
                HasSubstr("7 of 12 web pods: database connections, assuming 10"));
    EXPECT_THAT(warningsAfter(4, 3), Not(HasSubstr(plan::kNoRoomForPods)));
    const auto busy = last_.status["web"]["scaling"];
    warningsAfter(1, 2);
    EXPECT_EQ(last_.status["web"]["scaling"], busy) << "an idle application causes no write";
    EXPECT_THAT(warningsAfter(20, 2),
                HasSubstr("3 of 12 web pods: database connections, with a measured 20"));
    app_.web.image = "shop:2";
    EXPECT_THAT(warningsAfter(1, 2), HasSubstr("assuming 10"));
}

TEST(AtMaxReplicas, IsAWarningWhenCpuOrRequestsNeedMore) {
    plan_test::Simulation cluster(plan_test::app(
        R"({"image":"shop:1","autoscaling":{"maxReplicas":4,"targetConcurrentRequests":5}})"));
    cluster.settle();
    const auto warnsWith = [&](int pods, double requests, const char* reason) {
        (*cluster.find("Deployment", "shop-web"))["spec"]["replicas"] = pods;
        (*cluster.find("HorizontalPodAutoscaler", "shop-web"))["status"]["conditions"] =
            Json::array({{{"type", "ScalingLimited"}, {"status", "True"}, {"reason", reason}}});
        cluster.seen.levels[plan::kRequestsGauge] = {.mean = requests};
        return warningsIn(plan::planApp(cluster.app, cluster.seen))
                   .find("`web.autoscaling.maxReplicas`") != std::string::npos;
    };
    EXPECT_TRUE(warnsWith(4, 0, "TooManyReplicas"));
    EXPECT_TRUE(warnsWith(4, 21, "TooFewReplicas"));
    EXPECT_FALSE(warnsWith(4, 20, "ScaleUpLimit"));
    EXPECT_FALSE(warnsWith(2, 21, "TooFewReplicas")) << "it is still growing";
}

TEST(BalancerSlots, LastForAHundredPodsAndNeverShrink) {
    const auto balanced = [](int most) {
        return upTo(most, R"({"loadBalancer":{"algorithm":"RoundRobin"}})");
    };
    plan_test::Simulation cluster(balanced(10));
    const auto templateAt = [&](int most) {
        cluster.spec(balanced(most));
        cluster.settle();
        return cluster.find("Deployment", "shop-lb")->at("spec").at("template");
    };
    const auto first = templateAt(10);
    EXPECT_TRUE(templateAt(100) == first);
    const auto larger = templateAt(200);
    EXPECT_THAT(plan::annotationOf(larger, "scalableapp.dev/haproxy.cfg"), HasSubstr("- 1-256 "));
    EXPECT_TRUE(templateAt(10) == larger);
}

}  // namespace
}  // namespace capacity_test
