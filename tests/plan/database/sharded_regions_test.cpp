// The operator's part of shards in two regions.
#include "plan/database/two_clusters.h"
#include "plan/release/migrated.h"

namespace database_test {
namespace {

using testing::HasSubstr;

class ShardedRegions : public TwoClusters {
  protected:
    void SetUp() override {
        bothReport("Primary");
        change(kInEast);
    }
};

TEST_F(ShardedRegions, EachClusterHasItsOwnAddressAndKeepsItUntilItsShardsHaveLeft) {
    change(
        R"({"geo": {"service": {"type": "NodePort", "nodePort": 30000, "annotations": [{"name": "dns", "value": "db{cluster}.east"}]}}})");
    const auto& service = objects_.at("Service/shop-pg-s1-rw");
    EXPECT_EQ(base::intAt(service, "/spec/ports/0/nodePort"), 30001);
    EXPECT_EQ(base::textAt(service, "/metadata/annotations/dns"), "db1.east");

    const std::vector<Json> before{settingsOf(0), settingsOf(1)};
    spec_["geo"]["regions"][1].erase("clusters");
    change(R"({"database": {"sharding": {"clusters": 1}}})");
    EXPECT_EQ(base::intAt(dutiesOf(0, before[0]), "/regions/siblings/1/port"), 5433);
    EXPECT_EQ(base::intAt(dutiesOf(1, before[1]), "/regions/port"), 5433);
}

TEST_F(ShardedRegions, TheRegionCountsAsItsWorstCluster) {
    bothReport("Following");
    furtherTags_["region"].update(
        {{"state", "Fenced"}, {"reason", "Fenced"}, {"message", "rows"}, {"inSync", false}});
    advance();
    EXPECT_EQ(status("/geo/state") + " " + status("/geo/clusters/0/state"), "Fenced Following");
    EXPECT_THAT(api::findCondition(app_.status.conditions, "RegionsInSync")->message,
                HasSubstr("cluster 1: rows"));

    bothReport("Primary");
    furtherTags_["region"]["writable"] = false;
    advance();
    EXPECT_EQ(status("/geo/state") + " " + status("/geo/writable"), "HandingOver false");

    down_ = {"shop-pg-s1"};
    advance();
    EXPECT_EQ(status("/geo/writable"), "true");
    EXPECT_EQ(api::findCondition(app_.status.conditions, "RegionsInSync")->status, "False");
}

TEST_F(ShardedRegions, AMigrationHasArrivedWhenEveryClusterHasIt) {
    bothReport("Following");
    change(R"({"migration": {"command": ["m"]}})");
    tags_["region"]["release"] = plan::migrationName(app_);
    advance();
    EXPECT_FALSE(plan::migrationHasArrived(app_));
    furtherTags_["region"] = tags_["region"];
    advance();
    EXPECT_TRUE(plan::migrationHasArrived(app_));
    furtherTags_["region"]["release"] = "";
    advance();
    EXPECT_TRUE(plan::migrationHasArrived(app_)) << "a cluster that is added later";
}

TEST_F(ShardedRegions, AHandoverInterruptsACopyAndWaitsForTheMover) {
    tags_["shards"]["move"] = {{"name", "shard_1"}, {"to", 0}, {"step", "Copying"}};
    change(R"({"geo": {"primary": {"region": "west", "term": 2}}})");
    EXPECT_TRUE(mover().paused);
    EXPECT_FALSE(dutiesOf(1)["regions"].contains("drained"));
    tags_["shards"].erase("move");
    EXPECT_EQ(dutiesOf(1)["regions"]["drained"], true);
}

}  // namespace
}  // namespace database_test
