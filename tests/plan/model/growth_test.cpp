// Growing pages nobody, however long the further pods take to start.
#include <gmock/gmock.h>

#include <set>

#include "plan/model/model_cluster.h"
#include "plan/outage_watch.h"

namespace model_test {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::IsEmpty;

struct GrowthStep {
    const char* name;
    const char* from;
    const char* to;
};

std::ostream& operator<<(std::ostream& out, const GrowthStep& step) {
    return out << step.name;
}

constexpr const char* kSingleBroker = R"({"queue": {"replicas": 1, "queues": [{"name": "mail"}]}})";
constexpr const char* kSingleCache = R"({"cache": {"purpose": "Cache", "highlyAvailable": false}})";
constexpr const char* kWithSessions = R"({"cache": {"purpose": "CacheAndSession"}})";
constexpr const char* kProxies = R"({"loadBalancer": {"algorithm": "RoundRobin"},
                                     "cdn": {"paths": [{"match": "/*", "ttlSeconds": 60}]}})";

class GrowingApp {
  public:
    explicit GrowingApp(const char* sections) : cluster(specWith(sections)) {
        watch_.withReadyWeb = false;
        cluster.afterEachPlan = [this] {
            for (const auto& tier : watch_.downIn(cluster.lastPlan().status)) {
                down.insert(tier);
            }
        };
        cluster.settle();
    }

    ModelCluster cluster;
    std::set<std::string> down;  // at any time

  private:
    static std::string specWith(const char* sections) {
        auto spec = *base::parseJson(sections);
        spec["web"]["image"] = "shop:1";
        return spec.dump();
    }

    plan_test::OutageWatch watch_;
};

class Growing : public testing::TestWithParam<GrowthStep> {};

TEST_P(Growing, TakesNoTierDown) {
    GrowingApp app(GetParam().from);
    ASSERT_TRUE(app.cluster.isReady()) << app.cluster.status();
    app.cluster.obstacles.podStart = 5min;
    app.cluster.edit(GetParam().to);
    app.cluster.settle();
    while (const auto wait = app.cluster.timeUntilNextPod()) {
        // A plan sees each pod's last moment of waiting.
        app.cluster.reconcileAfter(*wait > 1s ? *wait - 1s : *wait);
        app.cluster.settle();
    }
    EXPECT_TRUE(app.cluster.isReady()) << app.cluster.status();
    EXPECT_THAT(app.down, IsEmpty());
}

INSTANTIATE_TEST_SUITE_P(
    By, Growing,
    testing::Values(
        GrowthStep{"ASessionStore", kSingleCache, kWithSessions},
        GrowthStep{"AReplicatedSessionStore", R"({"cache": {"purpose": "Cache"}})", kWithSessions},
        GrowthStep{"ACache", R"({"cache": {"purpose": "Session"}})", kWithSessions},
        GrowthStep{"RedisReplicas", kSingleCache, R"({"cache": {"highlyAvailable": true}})"},
        GrowthStep{"TwoBrokers", kSingleBroker, R"({"queue": {"replicas": 3}})"},
        GrowthStep{"TheFirstStandbys", R"({"database": {"replicas": 0}})",
                   R"({"database": {"replicas": 2}})"},
        GrowthStep{"AFurtherStandby", R"({"database": {"replicas": 1}})",
                   R"({"database": {"replicas": 2}})"},
        GrowthStep{"APooler", R"({"database": {"replicas": 1}})",
                   R"({"database": {"pooler": {}}})"},
        GrowthStep{"FurtherPoolers", R"({"database": {"replicas": 1, "pooler": {"replicas": 1}}})",
                   R"({"database": {"pooler": {"replicas": 3}}})"},
        GrowthStep{"ADatabaseOfItsOwn", R"({"database": {"external": {"secretName": "rds"}}})",
                   R"({"database": {"external": null, "replicas": 1}})"},
        GrowthStep{"ABucketOfItsOwn", R"({"bucket": {"external": {"secretName": "s3"}}})",
                   R"({"bucket": {"external": null}})"},
        GrowthStep{"Proxies", "{}", kProxies},
        GrowthStep{"FurtherProxies", kProxies,
                   R"({"loadBalancer": {"replicas": 4}, "cdn": {"replicasPerZone": 4}})"},
        GrowthStep{"WebPods", kProxies, R"({"web": {"replicas": 6}})"},
        GrowthStep{
            "ZonesAroundServers",
            R"({"database": {"replicas": 1, "pooler": {}}, "cache": {}, "queue": {"queues": [{"name": "mail"}]}})",
            R"({"zones": [{"name": "a"}, {"name": "b"}]})"},
        GrowthStep{"Zones", kProxies, R"({"zones": [{"name": "a"}, {"name": "b"}]})"}),
    [](const auto& step) { return step.param.name; });

TEST(GrowingQueue, IsDownWithoutTheBrokerThatHasServed) {
    GrowingApp app(kSingleBroker);
    app.cluster.holdNewPods("queue");
    app.cluster.edit(R"({"queue": {"replicas": 3}})");
    app.cluster.settle();
    EXPECT_THAT(app.down, IsEmpty());
    app.cluster.breakPods("queue");
    app.cluster.settle();
    EXPECT_THAT(app.down, ElementsAre("queue"));
}

}  // namespace
}  // namespace model_test
