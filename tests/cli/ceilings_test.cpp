// What `plan` and `check` say about a spec that asks more of a server than it has room for.
#include "cli/plan/ceilings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/check/production_checks.h"
#include "cli/common/manifest.h"
#include "cli/stub_cluster.h"

namespace ceilings_test {
namespace {

using testing::HasSubstr;
using testing::Not;

api::ScalableApp appWith(const std::string& fields, int webPods = 3) {
    const auto object = base::parseJson(
        R"({"apiVersion":"scalableapp.dev/v1alpha1","kind":"ScalableApp","metadata":{"name":"shop"},
            "spec":{"web":{"image":"shop:1","replicas":)" +
        std::to_string(webPods) + "}," + fields + "}}");
    return *api::parseScalableApp(*object, api::UnknownFields::Ignore);
}

std::string remediesOfPlan(const std::string& fields, int webPods) {
    std::string out;
    for (const auto& ceiling : cli::passedCeilings(appWith(fields, webPods))) {
        out += ceiling.remedy + "\n";
    }
    return out;
}

std::string adviceOfCheck(const std::string& fields) {
    std::string out;
    for (const auto& check : cli::productionChecks(appWith(fields))) {
        out += check.remedy + "\n";
    }
    return out;
}

TEST(Ceilings, PlanNamesTheFieldOnlyPastOne) {
    for (const auto& [fields, field] :
         {std::pair(R"("loadBalancer":{"algorithm":"RoundRobin"})", "`zones`"),
          std::pair(R"("database":{"pooler":{"mode":"Transaction"}})",
                    "`database.pooler.maxClientConnections`"),
          std::pair(R"("cache":{})", "`cache.memoryMiB`")}) {
        EXPECT_EQ(remediesOfPlan(fields, 30), "");
        EXPECT_THAT(remediesOfPlan(fields, 600), HasSubstr(field));
    }
}

TEST(Ceilings, AWebPodHasAConnectionToEachShard) {
    const auto withShards = [](const std::string& count) {
        return remediesOfPlan(R"("database":{"sharding":{"logicalShards":)" + count + "}}", 60);
    };
    EXPECT_EQ(withShards("2"), "");
    EXPECT_THAT(withShards("24"), HasSubstr("`database.pooler.maxClientConnections`"));
}

TEST(Ceilings, PlanShowsThePoolOfEachShardOrRefusesTheSpec) {
    const auto planOf = [](const std::string& shards) {
        return cli_test::StubCluster().run(
            {"plan", "-f", "-"},
            "{apiVersion: scalableapp.dev/v1alpha1, kind: ScalableApp, metadata: {name: shop}, "
            "spec: {web: {image: 'shop:1'}, database: {sharding: {clusters: 1, logicalShards: " +
                shards + "}}}}");
    };
    const auto few = planOf("4");
    EXPECT_EQ(few.exitCode, 0) << few.err;
    EXPECT_THAT(few.err, HasSubstr("20 connections for `app`, and 6 for each shard on cluster 0"));
    const auto many = planOf("256");
    EXPECT_NE(many.exitCode, 0);
    EXPECT_THAT(many.err, HasSubstr("max_connections"));
}

TEST(Ceilings, EveryStageHasRoomForAllOfItsPods) {
    const auto stages = cli::readManifests({PROJECT "/examples/stages"}, "ns");
    EXPECT_GE(stages.apps.size(), 11U);
    for (const auto& stage : stages.apps) {
        EXPECT_TRUE(cli::passedCeilings(stage.app).empty()) << stage.origin;
    }
}

TEST(Ceilings, PlanWarnsWhenTheBalancersSharesAddUpToLessThanTheTarget) {
    auto app = appWith(R"("resilience":{"bulkhead":{"maxConcurrentRequests":8}})");
    app.web.autoscaling = api::Autoscaling{.maxReplicas = 5, .targetConcurrentRequests = 6};
    EXPECT_TRUE(cli::passedCeilings(app).empty());
    app.loadBalancer.replicas = 5;
    EXPECT_THAT(cli::passedCeilings(app).at(0).remedy, HasSubstr("maxConcurrentRequests` to 10"));
}

TEST(Ceilings, CheckSaysWhenAServerAdmitsMoreClientsThanAreSafe) {
    EXPECT_THAT(adviceOfCheck(R"("cache":{})"), HasSubstr("`cache.memoryMiB` to 2000"));
    EXPECT_THAT(adviceOfCheck(R"("cache":{"memoryMiB":2048})"), Not(HasSubstr("memoryMiB")));
}

TEST(Ceilings, CheckAdvisesAConnectionLimitThatFitsTheBrokersMemory) {
    const auto adviceFor = [](const std::string& fields) {
        return adviceOfCheck(R"("queue":{"queues":[{"name":"a"}])" + fields + "}");
    };
    const auto limit = [](const std::string& value) {
        return R"(,"parameters":[{"name":"connection_max","value":")" + value + R"("}])";
    };
    const auto advisesTheLimit = HasSubstr("`connection_max` in `queue.parameters` to 3456,");
    EXPECT_THAT(adviceFor(""), advisesTheLimit);
    EXPECT_THAT(adviceFor(limit("3457")), advisesTheLimit);
    EXPECT_THAT(adviceFor(limit("3456")), Not(HasSubstr("connection_max")));
    EXPECT_THAT(adviceFor(R"(,"resources":{"limits":{"memory":"7Gi"}})"), HasSubstr("to 60000,"))
        << "the API accepts no higher value";
    EXPECT_THAT(adviceFor(R"(,"resources":{"limits":{"memory":"8Gi"}})"),
                Not(HasSubstr("connection_max")));
}

}  // namespace
}  // namespace ceilings_test
