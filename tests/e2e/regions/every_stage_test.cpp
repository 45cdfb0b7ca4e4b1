// Shards, a canary and a major upgrade in two regions, while customers write in both.
#include <gmock/gmock.h>

#include <iostream>
#include <set>
#include <sstream>
#include <thread>

#include "e2e/regions/two_regions.h"
#include "e2e/servers/customers.h"

namespace every_stage_test {
namespace {

using namespace e2e;
using testing::HasSubstr;

class EveryStage : public TwoRegions {
  protected:
    void changeBoth(const std::string& spec) const {
        for (const auto* site : {&west_, &east_}) {
            const auto done = in(*site, {"patch", "scalableapp", "shop", "--type=merge", "-p",
                                         "{\"spec\":" + spec + "}"});
            ASSERT_TRUE(done.ok()) << done.err;
        }
    }

    testing::AssertionResult bothShow(const std::string& jsonPath, const std::string& value) const {
        return eventually(900s, jsonPath + " is " + value,
                          [&] {
                              std::this_thread::sleep_for(2s);  // the servers need the CPUs
                              return shown(west_, jsonPath) == value &&
                                     shown(east_, jsonPath) == value;
                          })
               << "\n"
               << shown(east_, jsonPath + " {.status.conditions}") << "\n"
               << shown(west_, jsonPath + " {.status.conditions}");
    }

    testing::AssertionResult shardsAreOn(const std::string& clusters) const {
        return bothShow(
            R"({.status.sharding.shards[*].cluster} {.status.conditions[?(@.type=="ShardsPlaced")].reason})",
            clusters + " Placed");
    }

    static std::vector<std::string> keysFrom(const Site& site) {
        std::vector<std::string> out;
        std::istringstream log(in(site, {"logs", "customers"}).out);
        for (std::string line; std::getline(log, line);) {
            if (line.starts_with("acknowledged ")) {
                out.push_back(line.substr(line.find(' ') + 1));
            }
        }
        return out;
    }

    static std::multiset<std::string> buyersIn(const Site& site) {
        const auto answer =
            base::parseJson(pluginIn(site, {"sql", "shop", "--all-shards",
                                            "select buyer from purchases", "-o", "json"})
                                .out)
                .value_or(base::Json());
        std::multiset<std::string> out;
        for (const auto& shard : base::arrayAt(answer, "/results")) {
            for (const auto& row : base::arrayAt(shard, "/rows")) {
                out.insert(base::textAt(row, "/0"));
            }
        }
        return out;
    }

    void expectNothingLost(const std::string& scene, const Site& primary) const {
        ASSERT_TRUE(reports(primary, "Primary"));
        const auto enough = keysFrom(primary).size() + 8;
        ASSERT_TRUE(
            eventually(90s, "writes go on", [&] { return keysFrom(primary).size() >= enough; }));
        std::multiset<std::string> keys;
        for (const auto* site : {&east_, &west_}) {
            std::ranges::copy(keysFrom(*site), std::inserter(keys, keys.end()));
        }
        for (const auto* site : {&east_, &west_}) {
            ASSERT_TRUE(isReady(*site));
            ASSERT_TRUE(eventually(60s, site->region + " has every write",
                                   [&] { return std::ranges::includes(buyersIn(*site), keys); }));
        }
        std::cout << "SCENE " << scene << ": both regions have all " << keys.size()
                  << " acknowledged writes" << std::endl;
    }

    void split() const {
        ASSERT_EQ(sql(east_, kCustomersSchema), "");
        ASSERT_TRUE(in(east_, {"apply", "-f", "-"}, kCustomers).ok());
        const auto done = pluginIn(east_, {"shards", "split", "shop", "--yes"});
        ASSERT_TRUE(done.ok()) << done.out << done.err;
    }

    void handOverToWest() const {
        ASSERT_TRUE(in(west_, {"apply", "-f", "-"}, kCustomers).ok());
        const auto done = verb(east_, {"switchover", "--to", "west"}, &west_);
        ASSERT_TRUE(done.ok()) << done.err;
        ASSERT_TRUE(in(east_, {"exec", "customers", "--", "touch", "/dev/shm/stop"}).ok());
        expectNothingLost("a handover", west_);
    }

    void upgrade(const Site& primary, const Site& follower) const {
        changeBoth(R"({"database": {"image": "postgres:17", "upgradeTo": 17}})");
        ASSERT_TRUE(bothShow("{.status..keptMajorVersion}", "15 15"));
        ASSERT_NO_FATAL_FAILURE(expectNothingLost("an upgrade", primary));
        EXPECT_THAT(sql(follower, "show server_version"), testing::StartsWith("17."));
        changeBoth(R"({"database": {"upgradeTo": null}})");
        ASSERT_TRUE(bothShow("{.status..keptMajorVersion}", ""));
    }

    void releaseBadAndGood() {
        sendVisitors({.requestsPerSecond = 20, .timeoutMilliseconds = 5000});
        changeBoth(R"({"env": [{"name": "ERROR_PERCENT", "value": "100"}]})");
        ASSERT_TRUE(bothShow("{.status.canary.step}", "Withdrawn"));
        EXPECT_EQ(said(west_, "Ready", "reason"), "ReleaseWithdrawn");
        EXPECT_THAT(
            in(west_, {"get", "events", "-o", "name", "--field-selector=involvedObject.kind=Pod"})
                .out,
            testing::AllOf(HasSubstr("shop-web"), testing::Not(HasSubstr("shop-canary"))));
        EXPECT_THAT(
            in(west_, {"get", "replicasets", "-l", "scalableapp.dev/tier=web", "-o",
                       "jsonpath={.items[*].spec.template.spec}"})
                .out,
            testing::AllOf(HasSubstr("DATABASE_URL"), testing::Not(HasSubstr("ERROR_PERCENT"))));
        ASSERT_TRUE(kubectl({"delete", "pod", "visitors"}).ok());

        changeBoth(R"({"env": [{"name": "APP_VERSION", "value": "2"}]})");
        ASSERT_TRUE(eventually(240s, "west gets the good one", [&] {
            return shown(west_, "{.status.canary.reason}") == "AcceptedByPrimaryRegion";
        }));
        expectNothingLost("a bad and a good release", east_);
    }
};

TEST_F(EveryStage, GoesThroughABadReleaseAMoveAHandoverAndAnUpgrade) {
    example_ = "every-stage.yaml";
    ASSERT_NO_FATAL_FAILURE(setUpBoth(R"({
        "web": {"autoscaling": null, "drainSeconds": 3}, "cache": {"highlyAvailable": false}, "queue": {"replicas": 1}, "monitoring": {"exporters": false},
        "database": {"replicas": 0, "image": "postgres:15", "sharding": {"tables": [
            {"name": "customers", "key": "id"}, {"name": "orders", "key": "customer", "uniqueWithinShard": ["orders_pkey"]},
            {"name": "outbox", "key": "customer"},
            {"name": "buyers", "key": "id"}, {"name": "purchases", "key": "buyer"}]}}})"));
    ASSERT_NO_FATAL_FAILURE(split());
    ASSERT_TRUE(shardsAreOn("0 0 1 1"));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("a split", east_));
    ASSERT_NO_FATAL_FAILURE(releaseBadAndGood());
    ASSERT_NO_FATAL_FAILURE(handOverToWest());

    changeBoth(
        R"({"database": {"sharding": {"placement": [{"shard": 0, "cluster": 0}, {"shard": 1, "cluster": 0}, {"shard": 3, "cluster": 0}]}}})");
    ASSERT_TRUE(shardsAreOn("0 0 1 0"));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("a move", west_));

    ASSERT_NO_FATAL_FAILURE(upgrade(west_, east_));
}

TEST_F(EveryStage, AShardedDatabaseGetsARegionIsUpgradedAndGivesUpACluster) {
    const auto* sharded =
        R"({"migration": null, "database": {"replicas": 0, "image": "postgres:15", "sharding": {
        "logicalShards": 4, "clusters": 2, "tables": [{"name": "buyers", "key": "id"}, {"name": "purchases", "key": "buyer"}]}}})";
    auto alone = manifest(east_, sharded);
    alone["spec"].erase("geo");
    apply(base::dumpJson(alone));
    ASSERT_TRUE(isReady(east_));
    ASSERT_NO_FATAL_FAILURE(split());
    ASSERT_TRUE(eventually(240s, "the split ends",
                           [&] { return conditionIs("shop", "ShardsPlaced", "True"); }));
    ASSERT_NO_FATAL_FAILURE(setUpBoth(sharded));
    ASSERT_NO_FATAL_FAILURE(upgrade(east_, west_));
    ASSERT_NO_FATAL_FAILURE(drill());
    std::cout << verb(east_, {"status"}, &west_).out;

    changeBoth(R"({"database": {"sharding": {"clusters": 1}}})");
    ASSERT_TRUE(bothShow("{.status.sharding.clusters[*].number}", "0"));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("one cluster less", east_));
}

}  // namespace
}  // namespace every_stage_test
