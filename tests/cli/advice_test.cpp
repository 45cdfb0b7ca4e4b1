// Which step `advise` names for which load. tests/e2e/alone/advice_test.cpp measures three gains.
#include "cli/advice/advice.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/common/yaml.h"
#include "cli/stub_cluster.h"
#include "plan/database/sharding/pools.h"

namespace advice_test {
namespace {

using namespace cli::load;
using base::Json;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr double kGiB = 1 << 30;

class Advise : public testing::Test {
  protected:
    void spec(const std::string& yaml) {
        app_["spec"].merge_patch(cli::parseYaml(yaml).value().front().value);
    }

    PodLoad& pod(const std::string& tier, double cpuShare, double cpuLimit = 1) {
        load_.pods.push_back({.name = tier + "-" + std::to_string(load_.pods.size()),
                              .tier = tier,
                              .ready = true,
                              .cpu = cpuShare * cpuLimit,
                              .cpuRequest = 0.1,
                              .cpuLimit = cpuLimit,
                              .cpuShare = cpuShare});
        return load_.pods.back();
    }

    PodLoad& primary(double cpuShare, double transactions, double writes, double cpuLimit = 1) {
        auto& out = pod("database", cpuShare, cpuLimit);
        out.primary = true;
        out.counters.perSecond = {{kTransactions, transactions}, {kWrites, writes}};
        return out;
    }

    cli::advice::Advice advice() const {
        return cli::advice::adviceFor({.app = app_, .pods = {}, .view = cli::viewOf(app_, {})},
                                      load_)
            .value();
    }
    std::string text() const { return cli::advice::text(advice()); }

    // Also checks that the API accepts each patch.
    std::vector<std::string> fields() const {
        std::vector<std::string> out;
        for (const auto& step : advice().due) {
            EXPECT_EQ(step.refusal, "");
            const auto patched = api::parseScalableApp(app_.patch(step.patch));
            EXPECT_TRUE(patched) << patched.error().message;
            out.insert(out.end(), step.fields.begin(), step.fields.end());
        }
        return out;
    }

    Json app_ = *base::parseJson(R"({"apiVersion": "scalableapp.dev/v1alpha1",
        "kind": "ScalableApp", "metadata": {"name": "shop", "namespace": "ns"},
        "spec": {"web": {"image": "shop:1",
                         "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}}}}})");
    Load load_;
};

TEST_F(Advise, SaysThatThereIsTooLittleTraffic) {
    pod("web", 0.001);
    EXPECT_THAT(text(), HasSubstr("Too little traffic"));
    load_.pods[0].cpu = 0.5;
    EXPECT_THAT(text(), AllOf(HasSubstr("No step is due."), Not(HasSubstr("Too little"))));
}

TEST_F(Advise, DoesNotCallIdleWhatItCouldNotMeasure) {
    load_.notMeasured["database"] = "forbidden";
    EXPECT_THAT(text(), AllOf(HasSubstr("in what could be measured"),
                              HasSubstr("database: forbidden"), Not(HasSubstr("Too little"))));
}

TEST_F(Advise, DoublesWebPodsAtTheirLimitAndNamesTheCost) {
    pod("web", 0.9, 0.2);
    pod("web", 1, 0.2);
    EXPECT_THAT(fields(), ElementsAre("web.replicas: 4"));
    EXPECT_THAT(text(), AllOf(HasSubstr("2 web pods use 95 % of the CPU limit of 200m"),
                              HasSubstr("up to 2 more pods; requests grow by 200m CPU and 128 MiB"),
                              HasSubstr("kubectl patch scalableapp shop -n ns --type=json")));
}

TEST_F(Advise, LeavesWebPodsToAnAutoscalerThatHasRoom) {
    pod("web", 0.28);
    pod("web", 0.28);
    spec("web: {autoscaling: {maxReplicas: 20}}");
    EXPECT_THAT(fields(), IsEmpty());
    spec("web: {autoscaling: {maxReplicas: 2}}");
    EXPECT_THAT(text(), HasSubstr("280 % of their CPU request"));
    EXPECT_THAT(fields(), ElementsAre(testing::StartsWith("web.autoscaling.maxReplicas: 1")));
}

TEST_F(Advise, SuggestsRoomForTheMaximumWithoutCallingItDue) {
    pod("web", 0.05);
    spec("{web: {autoscaling: {maxReplicas: 30}}, database: {}}");
    EXPECT_THAT(text(), AllOf(HasSubstr("room for 7 of 30"), HasSubstr("add `database.pooler`")));
    EXPECT_TRUE(advice().due.empty());
}

TEST_F(Advise, TakesReadsOffThePrimaryStepByStep) {
    spec("database: {replicas: 0}");
    primary(0.9, 840, 67);
    EXPECT_THAT(text(), HasSubstr("reads are 92 % of 840 transactions a second on the primary"));
    EXPECT_THAT(fields(), ElementsAre("database.replicas: 2"));
    EXPECT_EQ(advice().due[0].cost.pods, 2);

    spec("database: {replicas: 2}");
    pod("database", 0.01).counters.perSecond[kTransactions] = 0;
    EXPECT_THAT(fields(), IsEmpty());
    EXPECT_THAT(text(), HasSubstr("read from DATABASE_RO_URL"));

    load_.pods[1].counters.perSecond[kTransactions] = 500;
    EXPECT_THAT(fields(), ElementsAre(R"(cache.purpose: "Cache")"));

    spec("cache: {}");
    load_.pods[0].cpuShare = 0.3;
    load_.pods[1].cpuShare = 0.9;
    EXPECT_THAT(fields(), ElementsAre("database.replicas: 4"));
}

TEST_F(Advise, DoesNotTakeThePoolersEmptyTransactionsForReads) {
    spec("database: {pooler: {mode: Transaction}}");
    app_["status"]["pooler"] = {{"bound", true}, {"mode", "Transaction"}};
    primary(0.9, 1600, 600);
    EXPECT_THAT(text(), HasSubstr("writes are 75 % of 800 transactions"));
}

TEST_F(Advise, AddsProxiesThatAreShortOfCpuOrConnections) {
    spec(
        "{loadBalancer: {algorithm: RoundRobin}, database: {pooler: {mode: Transaction}}, cache: "
        "{}, cdn: {paths: "
        "[{match: /a, ttlSeconds: 1}]}}");
    const auto dueFor = [&](const char* tier, double cpu, double connections) {
        load_.pods.clear();
        auto& proxy = pod(tier, 0.1);
        proxy.set = tier;
        proxy.proxyCpuShare = cpu;
        proxy.counters.last = {{kConnections, connections}, {kMaxConnections, 100}};
        return fields();
    };
    EXPECT_THAT(dueFor("loadBalancer", 0.7, 70), IsEmpty());
    EXPECT_THAT(dueFor("loadBalancer", 0.9, 90), ElementsAre("loadBalancer.replicas: 4"));
    EXPECT_THAT(dueFor("cdn", 0.1, 90), ElementsAre("cdn.replicasPerZone: 2"));
    EXPECT_THAT(dueFor("pooler", 0.9, 10),
                ElementsAre("database.pooler.replicas: 4", "database.pooler.poolSize: 10"));
    EXPECT_THAT(dueFor("pooler", 0.1, 90),
                ElementsAre("database.pooler.maxClientConnections: 2000"));
    EXPECT_THAT(dueFor("cache", 0.9, 90), ElementsAre("cache.memoryMiB: 512"));
    EXPECT_THAT(text(), HasSubstr("RedisProxyCPU"));
}

TEST_F(Advise, SuggestsABulkheadWhichIsDueInAnOverload) {
    spec("loadBalancer: {algorithm: RoundRobin, replicas: 3}");
    pod("web", 0.1);
    auto& counters = pod("loadBalancer", 0.1).counters;
    counters.perSecond[kWebRequests] = 40;
    counters.mean[kWebSeconds] = 0.25;
    EXPECT_THAT(fields(), IsEmpty());
    EXPECT_THAT(text(),
                AllOf(HasSubstr("Suggested: Bulkhead"), HasSubstr("maxConcurrentRequests: 21"),
                      HasSubstr("maxWaitMilliseconds: 500"), HasSubstr("WebSockets"),
                      HasSubstr("switchover")));
    counters.perSecond[kAbandoned] = 20;
    EXPECT_THAT(text(), AllOf(HasSubstr("Next bottleneck: Bulkhead"),
                              HasSubstr("maxConcurrentRequests: 9")));
    spec("resilience: {bulkhead: {maxConcurrentRequests: 30}}");
    EXPECT_THAT(advice().due.at(0).fields,
                ElementsAre("resilience.bulkhead.maxWaitMilliseconds: 500"));
}

TEST_F(Advise, GrowsAPrimaryThatWritesBeforeItShardsIt) {
    spec("database: {}");
    primary(0.9, 800, 600);
    EXPECT_THAT(fields(), ElementsAre(R"(database.resources.limits.cpu: "2")"));
    load_.pods[0].cpuLimit = 8;
    EXPECT_THAT(fields(), ElementsAre("database.sharding.logicalShards: 24",
                                      "database.sharding.clusters: 2"));
}

TEST_F(Advise, AddsAPoolerAndEnlargesItOnlyWithinMaxConnections) {
    spec("database: {}");
    auto& counters = primary(0.1, 100, 10).counters;
    counters.mean[kConnections] = 90;
    counters.last[kMaxConnections] = 100;
    EXPECT_THAT(fields(), ElementsAre(R"(database.pooler.mode: "Transaction")"));

    counters.mean[kConnections] = 85;
    spec("database: {pooler: {}}");
    EXPECT_THAT(fields(), ElementsAre(R"(database.pooler.mode: "Transaction")"));

    counters.mean[kConnections] = 40;
    spec("database: {pooler: {poolSize: 10}}");
    pod("pooler", 0.1).counters.mean[kWaiting] = 12;
    EXPECT_THAT(fields(), ElementsAre("database.pooler.poolSize: 20"));
    spec("database: {pooler: {poolSize: 30}}");
    EXPECT_THAT(text(), AllOf(HasSubstr("but first"), HasSubstr("max_connections"),
                              Not(HasSubstr("kubectl patch"))));
}

TEST_F(Advise, DoublesThePoolOfEveryShard) {
    spec("database: {sharding: {logicalShards: 4}, parameters: [{name: jit, value: 'off'}]}");
    primary(0.1, 100, 10);
    pod("pooler", 0.1).counters.mean[kWaiting] = 12;
    for (const int64_t factor : {2, 4}) {
        const auto step = advice().due.at(0);
        ASSERT_EQ(step.refusal, "");
        app_ = app_.patch(step.patch);
        const auto database = api::parseScalableApp(app_).value().database.value();
        const auto pools = plan::shardPools(database, {});
        EXPECT_GE(pools.byCluster.at(0), 6 * factor);
        EXPECT_EQ(pools.app, 20 * factor);
        EXPECT_EQ(database.parameters.size(), 2U);
    }
}

TEST_F(Advise, SaysWhatANewPoolerWouldBreak) {
    spec("database: {}");
    auto& counters = primary(0.1, 100, 10).counters;
    counters.mean[kConnections] = 90;
    counters.last[kMaxConnections] = 100;
    const auto textWith = [&](const Statements& found) {
        return cli::advice::text(
            cli::advice::adviceFor({.app = app_, .pods = {}, .view = {}}, load_, found).value());
    };
    EXPECT_THAT(textWith({}), Not(HasSubstr("LISTEN")));
    EXPECT_THAT(textWith({}), HasSubstr("`binary_parameters=yes`"));
    EXPECT_THAT(textWith({.problem = "no view"}), HasSubstr("Not checked: whether"));
    EXPECT_THAT(textWith({.sessionFeatures = {{"LISTEN", 4}}}),
                AllOf(HasSubstr("LISTEN (4 calls)"), HasSubstr("mode: Session")));
}

TEST_F(Advise, GrowsAVolumeUnlessItGrowsByItself) {
    spec("database: {}");
    primary(0.1, 1, 0).counters.last = {{kDiskUsed, 8.5 * kGiB}, {kDiskFree, 1.5 * kGiB}};
    EXPECT_THAT(fields(), ElementsAre("database.storage.sizeGiB: 20"));
    spec("database: {storage: {maxSizeGiB: 100}}");
    EXPECT_THAT(fields(), IsEmpty());
    spec("database: {storage: {maxSizeGiB: 10}}");
    EXPECT_THAT(fields(), ElementsAre("database.storage.maxSizeGiB: 20"));
}

TEST_F(Advise, GrowsAFullCacheOnlyIfEvictionsCostHits) {
    spec("cache: {}");
    auto& redis = pod("cache", 0.1);
    redis.set = "cache";
    redis.primary = true;
    redis.counters.last = {{kMemoryUsed, 100}, {kMemoryAllowed, 100}};
    redis.counters.perSecond = {{kHits, 990}, {kMisses, 10}, {kEvictions, 10}};
    EXPECT_THAT(fields(), IsEmpty());
    redis.counters.perSecond[kMisses] = 600;
    EXPECT_THAT(fields(), ElementsAre("cache.memoryMiB: 512"));
    redis.counters.perSecond[kEvictions] = 0;
    EXPECT_THAT(fields(), IsEmpty());

    spec("cache: {purpose: Session}");
    redis.set = "sessions";
    EXPECT_THAT(fields(), ElementsAre("cache.memoryMiB: 512"));
}

TEST_F(Advise, SuggestsAnEdgeCacheForLargeResponses) {
    pod("web", 0.1);
    auto& rates = pod("loadBalancer", 0.1).counters.perSecond;
    rates = {{kRequests, 5000}, {kBytesSent, 2e7}};
    EXPECT_THAT(fields(), IsEmpty());
    rates[kRequests] = 100;
    EXPECT_THAT(fields(), ElementsAre(testing::StartsWith("cdn.paths: ")));
}

TEST_F(Advise, AddsWorkersOnlyAtTheirMaximumAndForABacklogThatStays) {
    spec(
        "{queue: {queues: [{name: orders}]}, workers: [{name: mail, queue: orders, scaling: "
        "{maxReplicas: 2}}]}");
    pod("queue", 0.1).counters = {.last = {{backlogName("orders"), 900}},
                                  .perSecond = {{backlogName("orders"), 3}}};
    pod("workers", 0.1).role = "mail";
    EXPECT_THAT(fields(), IsEmpty());
    pod("workers", 0.1).role = "mail";
    EXPECT_THAT(fields(), ElementsAre("workers[0].scaling.maxReplicas: 8"));
    load_.pods[0].counters.perSecond[backlogName("orders")] = -20;
    EXPECT_THAT(fields(), IsEmpty());
}

TEST_F(Advise, IsolatesAHotShardOfABusyCluster) {
    spec("database: {sharding: {logicalShards: 3}}");
    for (const int shard : {0, 1, 2}) {
        app_["status"]["sharding"]["shards"].push_back(
            {{"name", "shard_" + std::to_string(shard)},
             {"cluster", 0},
             {"transactionsPerSecond", shard == 1 ? 700 : 50}});
    }
    primary(0.3, 800, 600);
    EXPECT_THAT(fields(), IsEmpty());
    load_.pods[0].cpuShare = 0.9;
    EXPECT_EQ(advice().due[0].check.id, "HotShard");
    EXPECT_THAT(fields(),
                testing::Contains(HasSubstr(R"({"shard":1,"cluster":1,"dedicated":true})")));
}

TEST(AdviseCommand, NamesAnApplicationThatDoesNotExist) {
    cli_test::StubCluster cluster;
    cluster.answer(cli_test::kShopPath, {{404, {}}});
    const auto result = cluster.run({"advise", "shop"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(result.err, AllOf(HasSubstr("shop"), Not(HasSubstr("measuring"))));
}

}  // namespace
}  // namespace advice_test
