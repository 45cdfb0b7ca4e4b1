// Which states of a database are an outage, judged from the status that the planner writes.
#include "plan/outage.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/members.h"
#include "plan/database/two_clusters.h"
#include "plan/outage_watch.h"
#include "plan/queue_limits.h"

namespace database_test {
namespace {

using plan_test::OutageWatch;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

TEST(DatabaseOutage, BeginsOnlyAfterItHasServed) {
    const auto spec = app(R"({"replicas": 2})");
    const auto alone = running(spec, {{"leader"}});
    OutageWatch watch;
    EXPECT_THAT(watch.downWith(spec, alone), IsEmpty());
    EXPECT_THAT(watch.starting(), ElementsAre("database", "web"));
    EXPECT_THAT(watch.downWith(spec, running(spec, {{"leader"}, {"sync_standby"}})), IsEmpty());
    EXPECT_THAT(watch.starting(), IsEmpty());
    EXPECT_THAT(watch.downWith(spec, alone), ElementsAre("database")) << "commits wait";
}

TEST(DatabaseOutage, IsNotTheCopyOfTheFirstStandby) {
    const auto single = app(R"({"replicas": 0})");
    const auto replicated = app(R"({"replicas": 2})");
    OutageWatch watch;
    EXPECT_THAT(watch.downWith(single, running(single, {{"leader"}})), IsEmpty());
    const auto copying = plan::planApp(replicated, running(single, {{"leader"}}));
    EXPECT_EQ(conditionOf(copying, "DatabaseReady", "status"), "False");
    EXPECT_THAT(watch.downIn(copying.status), IsEmpty());
    const auto readOnly = running(single, {{"leader", {.tags = R"({"login": "ReadOnly"})"}}});
    EXPECT_THAT(watch.downWith(replicated, readOnly), ElementsAre("database"));
}

TEST(DatabaseOutage, IsNotTheSilenceOfReadyMembers) {
    const auto spec = app(R"({"replicas": 0})");
    OutageWatch watch;
    watch.downWith(spec, running(spec, {{"leader"}}));
    for (const bool ready : {true, false}) {
        auto seen = running(spec, {{"leader", {.ready = ready}}});
        seen.answers.clear();
        seen.silentSince["database/shop-pg-0/cluster"] = seen.now - std::chrono::minutes(1);
        EXPECT_EQ(watch.downWith(spec, seen).empty(), ready);
    }
}

class ClusterOutage : public TwoClusters {
  protected:
    std::vector<std::string> down() {
        advance();
        return watch_.downIn(reconcile().status);
    }

    void regionsReport(const char* region) {
        tags_["region"] = furtherTags_["region"] = *base::parseJson(region);
    }

    OutageWatch watch_;
};

TEST_F(ClusterOutage, IsOneClusterWithAShardOrThePoolerButNoMove) {
    change("{}");
    EXPECT_THAT(down(), IsEmpty());
    EXPECT_THAT(watch_.starting(), IsEmpty());
    tags_["shards"]["move"] = {{"name", "shard_0"}, {"to", 1}, {"step", "Copying"}};
    EXPECT_THAT(down(), IsEmpty());
    down_ = {"shop-pg-s1"};
    EXPECT_THAT(down(), ElementsAre("sharding"));
    down_ = {"shop-pooler"};
    EXPECT_THAT(down(), ElementsAre("pooler"));
}

TEST_F(ClusterOutage, InAStandbyRegionIsThatNoRegionWrites) {
    regionsReport(R"({"state": "Following", "writable": false, "term": 1, "reason": "Copying"})");
    change(kInEast);
    EXPECT_THAT(down(), IsEmpty());
    EXPECT_THAT(watch_.starting(), Contains("geo"));
    regionsReport(R"({"state": "Following", "writable": false, "term": 1, "inSync": true,
                      "peerWrites": true})");
    EXPECT_THAT(down(), IsEmpty());
    EXPECT_THAT(watch_.starting(), testing::Not(Contains("geo")));
    down_ = {"shop-pg-s1"};
    EXPECT_THAT(down(), IsEmpty());
    down_.clear();
    regionsReport(R"({"state": "Following", "writable": false, "term": 1, "peerWrites": false,
                      "reason": "PeerUnreachable"})");
    EXPECT_THAT(down(), ElementsAre("geo"));
}

TEST_F(ClusterOutage, IsNotAFurtherClusterThatDoesNotStart) {
    for (const char* standbys : {"0", "1"}) {
        tags_["shards"]["shards"] = {0, 0};
        change(R"({"database": {"replicas": 0, "sharding": {"clusters": 1}}})");
        EXPECT_THAT(down(), IsEmpty());
        down_ = {"shop-pg-s1"};
        change(std::string(R"({"database": {"sharding": {"clusters": 2}, "replicas": )") +
               standbys + "}}");
        EXPECT_THAT(down(), IsEmpty()) << standbys;
    }
}

TEST(ShardOutage, IsNotANewClusterWhileTheOthersGetTheirFirstStandby) {
    auto status = *base::parseJson(R"({
        "conditions": [{"type": "DatabaseReady", "status": "True"}, {"type": "ShardsReady", "status": "True"}],
        "database": {"ready": 1, "primary": "shop-pg-0"},
        "sharding": {"clusters": [{"number": 0, "name": "shop-pg"}]},
        "sets": [{"name": "shop-pg", "tier": "database", "size": 1, "ready": 1, "primary": "shop-pg-0"}]})");
    OutageWatch watch;
    EXPECT_THAT(watch.downIn(status), IsEmpty());
    status["conditions"][1]["status"] = "False";
    status["database"]["writesWithoutStandby"] = true;
    status["sharding"]["clusters"].push_back(
        {{"number", 1}, {"name", "shop-pg-s1"}, {"database", {{"ready", 0}}}});
    status["sets"].push_back(
        {{"name", "shop-pg-s1"}, {"tier", "sharding"}, {"size", 2}, {"ready", 0}});
    EXPECT_THAT(watch.downIn(status), IsEmpty());
}

TEST_F(ClusterOutage, RegionsMayAwaitAClusterUntilItHasAShard) {
    bothReport("Primary");
    tags_["shards"]["shards"] = {0, 0};
    change(kInEast);
    EXPECT_FALSE(plan::regionsAwaitOnlyEmptyClusters(statusOf(reconcile())));
    furtherTags_["region"]["inSync"] = false;
    advance();
    EXPECT_TRUE(plan::regionsAwaitOnlyEmptyClusters(statusOf(reconcile())));
    tags_["shards"]["shards"] = {0, 1};
    advance();
    EXPECT_FALSE(plan::regionsAwaitOnlyEmptyClusters(statusOf(reconcile())));
}

TEST(QueueLimits, HaveTheNamesOfTheBrokers) {
    const auto spec = app("", R"({"queue": {"queues": [
        {"name": "mail", "brokerName": "app.mail", "maxLength": 500}]}})");
    EXPECT_THAT(plan::queueLimits(spec), ElementsAre(testing::Pair("app.mail", 500)));
}

}  // namespace
}  // namespace database_test
