// How a pooler's connections are divided among the shards.
#include <format>

#include "plan/database/members.h"
#include "plan/database/sharding/pools.h"
#include "plan/database/two_clusters.h"

namespace database_test {
namespace {

api::ScalableApp withPools(int shards, int poolSize, int64_t maxConnections) {
    return app(std::format(R"({{"sharding": {{"logicalShards": {}}}, "pooler": {{"poolSize": {}}},
                               "parameters": [{{"name": "max_connections", "value": "{}"}}]}})",
                           shards, poolSize, maxConnections));
}

TEST(ShardPoolSizes, FitTheClusterAndALargerPoolSizeStarvesNoShard) {
    for (const int shards : {2, 4, 12, 25}) {
        int64_t before = 1;
        for (int poolSize = 20; poolSize <= 45; ++poolSize) {
            const auto pools = plan::shardPools(*withPools(shards, poolSize, 100).database, {});
            EXPECT_GE(pools.byCluster.at(0), before) << shards << " shards, " << poolSize;
            before = pools.byCluster.at(0);
            EXPECT_GE(pools.app, 20);
            EXPECT_LE(pools.app + shards * before, 45);
        }
    }
}

TEST(ShardPoolSizes, ASpecWithoutRoomIsRefusedWithTheConnectionsThatItNeeds) {
    const auto refusalsWith = [](int64_t maxConnections) {
        return plan::objectsOf(withPools(256, 20, maxConnections)).refusals;
    };
    EXPECT_THAT(refusalsWith(561), testing::ElementsAre(testing::HasSubstr("to at least 562")));
    EXPECT_THAT(refusalsWith(562), testing::IsEmpty());
}

TEST_F(TwoClusters, ThePoolersAndTheStatusGetTheSamePools) {
    change(R"({"database": {"pooler": {"poolSize": 30}}})");
    EXPECT_EQ(mover().pools, (std::map<int64_t, int64_t>{{0, 25}, {1, 30}}));
    EXPECT_EQ(mover().appPool, 20);
    EXPECT_EQ(status("/sharding/clusters/0/poolSize"), "25");
    EXPECT_EQ(status("/sharding/clusters/1/poolSize"), "30");
    EXPECT_EQ(status("/sharding/appPoolSize"), "20");
}

}  // namespace
}  // namespace database_test
