// The stages of growth by name, and that the examples walk them in order.
#include "plan/stage.h"

#include <gtest/gtest.h>

#include "cli/common/manifest.h"
#include "plan/objects.h"

namespace {

using plan_test::app;

struct Step {
    const char* file;
    const char* stage;
    bool database = false;
    bool cache = false;
    bool edges = false;
    bool balancers = false;
    bool queue = false;
};

class StageOfExample : public testing::TestWithParam<Step> {};

TEST_P(StageOfExample, IsTheOneInItsName) {
    auto found = cli::readManifests({std::string(EXAMPLES "/stages/") + GetParam().file}, "");
    ASSERT_TRUE(found.errors.empty()) << found.errors.front();
    ASSERT_EQ(found.apps.size(), 1U);
    const auto& spec = found.apps[0].app;
    EXPECT_EQ(plan::stageOf(spec), GetParam().stage);
    // A step takes nothing away that one before it has brought.
    EXPECT_EQ(spec.database.has_value(), GetParam().database);
    EXPECT_EQ(spec.cache.has_value(), GetParam().cache);
    EXPECT_EQ(spec.cdn.has_value(), GetParam().edges);
    EXPECT_EQ(spec.hasLoadBalancerTier(), GetParam().balancers);
    EXPECT_EQ(spec.queue.has_value() && !spec.workers.empty(), GetParam().queue);
}

INSTANTIATE_TEST_SUITE_P(
    All, StageOfExample,
    testing::Values(Step{"01-single-server.yaml", "SingleServer"},
                    Step{"02-database-apart.yaml", "DatabaseApart", true},
                    Step{"03-load-balancer.yaml", "LoadBalancer", true},
                    Step{"04-replicated-database.yaml", "ReplicatedDatabase", true},
                    Step{"05-cache.yaml", "Cache", true, true},
                    Step{"06-cdn.yaml", "CDN", true, true, true},
                    Step{"07-stateless-web.yaml", "StatelessWeb", true, true, true, true},
                    Step{"08-several-zones.yaml", "MultiZone", true, true, true, true},
                    Step{"09-message-queue.yaml", "Queue", true, true, true, true, true},
                    Step{"10-logs-metrics-automation.yaml", "Queue", true, true, true, true, true},
                    Step{"11-sharding.yaml", "Sharded", true, true, true, true, true}),
    [](const auto& one) { return "Of" + std::string(one.param.file, 2); });

TEST(Stage, IsTheFurthestOneThatTheSpecDescribes) {
    constexpr const char* kScaled =
        R"({"image":"shop:1","autoscaling":{"minReplicas":2,"maxReplicas":9}})";
    constexpr const char* kEdges = R"({"cdn":{"paths":[{"match":"/","ttlSeconds":1}]}})";
    EXPECT_EQ(plan::stageOf(app(kScaled)), "StatelessWeb");
    EXPECT_EQ(plan::stageOf(app(kScaled, kEdges)), "StatelessWeb");
    // Whoever is tied to a pod is not served by any of them.
    EXPECT_EQ(plan::stageOf(app(kScaled, R"({"loadBalancer":{"algorithm":"SourceIPHash"}})")),
              "LoadBalancer");
    EXPECT_EQ(plan::stageOf(app(R"({"image":"shop:1","replicas":1})",
                                R"({"loadBalancer":{"algorithm":"RoundRobin"}})")),
              "LoadBalancer");
    constexpr const char* kOne = R"({"image":"shop:1","replicas":1})";
    EXPECT_EQ(plan::stageOf(app(kOne, R"({"database":{"replicas":0}})")), "DatabaseApart");
    EXPECT_EQ(plan::stageOf(app(kOne, R"({"database":{}})")), "ReplicatedDatabase");
    EXPECT_EQ(plan::stageOf(app(kOne, R"({"database":{},"cache":{}})")), "Cache");
    EXPECT_EQ(plan::stageOf(app(kScaled, R"({"queue":{"queues":[{"name":"orders"}]}})")), "Queue");
    // One zone is one place.
    EXPECT_EQ(plan::stageOf(app(kScaled, R"({"zones":[{"name":"z1"}]})")), "StatelessWeb");
}

}  // namespace
