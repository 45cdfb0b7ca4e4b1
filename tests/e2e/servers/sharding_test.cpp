// A database that is split and resharded on the cluster while customers write, with a fault of each kind.
#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <sstream>

#include "e2e/servers/bucket.h"
#include "e2e/servers/customers.h"
#include "e2e/support/faults.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

class Sharding : public WithBucket<FaultTest> {
  protected:
    static std::string shopWith(const std::string& database) {
        return appYaml("shop", "replicas: 1", "{scalableapp.dev/chaos: allowed}") +
               "  database: {storage: {sizeGiB: 1}, pooler: {resources: {requests: {cpu: 20m}}}, "
               "resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 512Mi}}, " +
               database + "}\n";
    }

    static std::string shards(int clusters) {
        return ", sharding: {logicalShards: 4, clusters: " + std::to_string(clusters) +
               ", tables: [{name: buyers, key: id}, {name: purchases, key: buyer}]}";
    }

    testing::AssertionResult placedAs(const std::string& reason,
                                      const std::string& app = "shop") const {
        if (auto seen = isSeen(app); !seen) {
            return seen;
        }
        return eventually(300s, "ShardsPlaced has the reason " + reason,
                          [&] {
                              return base::textAt(condition(app, "ShardsPlaced"), "/reason") ==
                                         reason &&
                                     conditionIs(app, "Ready", "True");
                          })
               << base::dumpJson(condition(app, "ShardsPlaced"));
    }

    std::string sql(const std::string& where, const std::string& text) const {
        const auto done = plugin({"psql", "shop", "--as-app", where, "--", "-Atc", text});
        EXPECT_TRUE(done.ok()) << done.err;
        return done.out;
    }

    void split(const std::string& manifest) const {
        apply(manifest);
        ASSERT_TRUE(placedAs("AwaitingSplit"));
        EXPECT_THAT(plugin({"shards", "split", "shop"}).out, HasSubstr("buyers does not exist"));
        sql("--cluster=0", kCustomersSchema);
        apply(kCustomers);
        ASSERT_TRUE(moreAreAcknowledged());
        const auto webPod = base::textAt(readyPods("shop").at(0), "/metadata/name");
        EXPECT_THAT(plugin({"shards", "split", "shop"}).err, HasSubstr("confirm with --yes"));
        EXPECT_THAT(plugin({"psql", "shop", "--shard=3"}).err, HasSubstr("is still in"));
        for (const auto& words : std::vector<std::vector<std::string>>{
                 {"shards", "check", "shop", "-o", "json"},
                 {"shards", "split", "shop", "--yes", "-o", "json"},
                 {"shards", "discard", "shop", "-o", "json"}}) {
            const auto done = plugin(words);
            ASSERT_TRUE(done.ok() && base::parseJson(done.out).ok()) << done.out << done.err;
        }
        EXPECT_TRUE(eventually(90s, "the web pod is replaced, because the enum has new type IDs",
                               [&] { return !exists("pod", webPod); }));
        ASSERT_TRUE(placedAs("Placed"));
    }

    std::vector<std::string> lines(const std::string& kind) const {
        std::vector<std::string> out;
        std::istringstream log(kubectl({"logs", "customers"}).out);
        for (std::string line; std::getline(log, line);) {
            if (line.starts_with(kind)) {
                out.push_back(line.substr(line.find(' ') + 1));
            }
        }
        return out;
    }

    testing::AssertionResult moreAreAcknowledged() const {
        const auto enough = lines("acknowledged").size() + 8;
        return eventually(90s, "writes go on",
                          [&] { return lines("acknowledged").size() >= enough; });
    }

    void expectEachOnceInItsShard(const std::vector<std::string>& keys,
                                  const std::string& app) const {
        const auto found =
            plugin({"sql", app, "--all-shards", "select buyer, id from purchases", "-o", "json"});
        ASSERT_TRUE(found.ok()) << found.err;
        std::multiset<std::string> stored;
        std::set<std::string> ids;
        const auto answer = base::parseJson(found.out).value();
        for (const auto& shard : base::arrayAt(answer, "/results")) {
            for (const auto& row : base::arrayAt(shard, "/rows")) {
                stored.insert(base::textAt(shard, "/database") + " " + base::textAt(row, "/0"));
                ids.insert(base::textAt(row, "/1"));
            }
        }
        EXPECT_EQ(ids.size(), stored.size());
        for (const auto& key : keys) {
            ASSERT_EQ(stored.count("shard_" + std::to_string(std::stoll(key) % 4) + " " + key), 1U)
                << key;
        }
    }

    void expectNothingLost(const std::string& scene) const {
        ASSERT_TRUE(moreAreAcknowledged());
        const auto keys = lines("acknowledged");
        expectEachOnceInItsShard(keys, "shop");
        for (const auto& pod : list("pods", "scalableapp.dev/patroni")) {
            const auto name = base::textAt(pod, "/metadata/name");
            EXPECT_TRUE(eventually(60s, name + " has no slot of a move, or is gone", [&] {
                return gone("pod", name) ||
                       kubectl({"exec", name, "-c", "postgres", "--", "psql", "-Atc",
                                "select count(*) from pg_replication_slots where slot_type = "
                                "'logical'"})
                               .out == "0\n";
            }));
        }
        std::cout << "SCENE " << scene << ": " << keys.size() << " acknowledged, "
                  << lines("error").size() << " errors so far, last move "
                  << field("scalableapp", "shop", "/status/sharding/lastMove") << '\n';
    }

    std::string primaryOf(int cluster) const {
        return field("scalableapp", "shop", "/status/sets/" + std::to_string(cluster) + "/primary");
    }

    // The arguments with which kubectl kills the PostgreSQL of a cluster's primary.
    std::vector<std::string> crashOf(int cluster) const {
        return {"exec", primaryOf(cluster),
                "-c",   "postgres",
                "--",   "sh",
                "-c",   "kill -9 $(head -n 1 /data/pgdata/postmaster.pid)"};
    }

    // A transaction through the pooler keeps the move of shard_3 before its switch.
    void interruptMove(int from, int to, const std::vector<std::string>& fault) const {
        ASSERT_TRUE(kubectl({"exec", "customers", "--", "bash", "-c",
                             R"(psql "${URL%/*}/shard_3" -c 'select pg_sleep(900)' &>/dev/null &)"})
                        .ok());
        const auto* sleeper = "from pg_stat_activity where wait_event = 'PgSleep'";
        const auto source = "--cluster=" + std::to_string(from);
        ASSERT_TRUE(eventually(30s, "it runs", [&] {
            return !plugin(
                        {"psql", "shop", source, "--", "-Atc", std::string("select 1 ") + sleeper})
                        .out.empty();
        }));
        pinShard3(to);
        ASSERT_TRUE(eventually(120s, "the transaction is named", [&] {
            return base::textAt(condition("shop", "ShardsPlaced"), "/message")
                       .find("a long transaction") != std::string::npos;
        }));
        ASSERT_TRUE(kubectl(fault, "", 120s).ok());
        ASSERT_TRUE(eventually(120s, "the transaction is cancelled", [&] {
            return plugin({"psql", "shop", source, "--", "-c",
                           std::string("select pg_cancel_backend(pid) ") + sleeper})
                .ok();
        }));
        ASSERT_TRUE(placedAs("Placed"));
        EXPECT_EQ(field("scalableapp", "shop", "/status/sharding/shards/3/cluster"),
                  std::to_string(to));
    }

    // The others are pinned too, so that only this one moves.
    void pinShard3(int cluster) const {
        change(R"({"spec":{"database":{"sharding":{"placement":[{"shard":0,"cluster":0},)"
               R"({"shard":1,"cluster":0},{"shard":2,"cluster":1},{"shard":3,"cluster":)" +
               std::to_string(cluster) + "}]}}}}");
    }
};

TEST_F(Sharding, ASplitAndAThirdClusterCostNoWriteAndNoError) {
    ASSERT_NO_FATAL_FAILURE(split(shopWith("replicas: 0" + shards(2))));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("split"));
    EXPECT_EQ(field("scalableapp", "shop", "/status/stage"), "Sharded");
    EXPECT_THAT(plugin({"shards", "shop", "--key", "7"}).out, HasSubstr("shard_3, on cluster 1"));
    EXPECT_THAT(tryApply(shopWith("replicas: 0")).err, HasSubstr("while shards hold data"));
    EXPECT_THAT(tryApply(shopWith("replicas: 0, sharding: {logicalShards: 8}")).err,
                HasSubstr("`logicalShards` may not change"));

    const auto three = shopWith("replicas: 0" + shards(3));
    const auto file = std::filesystem::temp_directory_path() / ns();
    std::ofstream(file) << three;
    EXPECT_THAT(plugin({"plan", "--diff", "-f", file}).out, HasSubstr("1 of 4 move"));
    std::filesystem::remove(file);
    apply(three);
    ASSERT_TRUE(placedAs("Placed"));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("2 to 3 clusters"));
    EXPECT_EQ(sql("--shard=3", "select current_database()"), "shard_3\n");
    EXPECT_THAT(plugin({"psql", "shop", "--", "-c", "select count(*) from purchases"}).err,
                HasSubstr("DATABASE_SHARD_URL"));
    std::cout << plugin({"shards", "shop"}).out;

    apply(shopWith("replicas: 0" + shards(2)));
    ASSERT_TRUE(placedAs("Placed"));
    EXPECT_TRUE(eventually(60s, "the empty cluster is gone",
                           [&] { return gone("statefulset", "shop-pg-s2"); }));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("3 to 2 clusters"));
    EXPECT_THAT(lines("error"), testing::IsEmpty());
}

TEST_F(Sharding, FaultsInAMoveLoseNothing) {
    ASSERT_NO_FATAL_FAILURE(split(shopWith("replicas: 1, durability: Synchronous" + shards(2))));
    const auto switched = plugin({"switchover", "shop", "--cluster", "1"});
    ASSERT_TRUE(switched.ok()) << switched.err;
    ASSERT_TRUE(placedAs("Placed"));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("a switchover of cluster 1"));
    EXPECT_THAT(lines("error"), testing::IsEmpty());

    ASSERT_NO_FATAL_FAILURE(interruptMove(1, 0, crashOf(1)));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("the source fails over"));
    ASSERT_NO_FATAL_FAILURE(interruptMove(0, 1, crashOf(1)));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("the target fails over"));
    ASSERT_NO_FATAL_FAILURE(interruptMove(1, 0, crashOf(0)));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("the mover's primary fails over"));
    ASSERT_NO_FATAL_FAILURE(interruptMove(
        0, 1, {"delete", "pods", "-l", "scalableapp.dev/tier=pooler", "--grace-period=1"}));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("the poolers restart"));
    ASSERT_NO_FATAL_FAILURE(interruptMove(
        1, 0,
        {"delete", "pods", "-n", kSystemNamespace, "-l", "app.kubernetes.io/component=operator"}));
    ASSERT_NO_FATAL_FAILURE(expectNothingLost("the operator restarts"));
}

TEST_F(Sharding, SharedTablesFollowFailoversAndARestore) {
    const auto manifest = shopWith(
        "replicas: 1, backup: {}, sharding: {logicalShards: 4, clusters: 2, copiedTables: [plans], "
        "tables: [{name: buyers, key: id}, {name: purchases, key: buyer}]}");
    apply(manifest);
    ASSERT_TRUE(placedAs("AwaitingSplit"));
    sql("--cluster=0", "create table plans (id bigint primary key); insert into plans values (1)");
    ASSERT_NO_FATAL_FAILURE(split(manifest));
    ASSERT_TRUE(kubectl({"delete", "pod", "customers"}).ok());

    const auto addPlan = [&](const std::string& app, const std::string& id) {
        return eventually(120s, "plan " + id + " is stored", [&] {
            return plugin({"psql", app, "--as-app", "--", "-c",
                           "insert into plans values (" + id + ") on conflict do nothing"})
                .ok();
        });
    };
    const auto everyShardHas = [&](const std::string& app, const std::string& ids) {
        return eventually(120s, "every shard of " + app + " has the plans " + ids, [&] {
            return std::ranges::all_of(std::array{"0", "1", "2", "3"}, [&](const char* shard) {
                return plugin({"psql", app, "--as-app", "--shard", shard, "--", "-Atc",
                               "select string_agg(id::text, ',' order by id) from plans"})
                           .out == ids + "\n";
            });
        });
    };
    ASSERT_TRUE(everyShardHas("shop", "1"));
    for (const auto& [cluster, id, ids] :
         {std::tuple{0, "2", "1,2"}, std::tuple{1, "3", "1,2,3"}}) {
        ASSERT_TRUE(eventually(180s, "every standby streams", [&] {
            return conditionIs("shop", "ReplicationHealthy", "True") &&
                   conditionIs("shop", "ShardsReplicated", "True");
        }));
        const auto former = primaryOf(cluster);
        ASSERT_TRUE(kubectl(crashOf(cluster)).ok());
        ASSERT_TRUE(addPlan("shop", id));
        ASSERT_TRUE(everyShardHas("shop", ids));
        EXPECT_TRUE(eventually(60s, "a standby has taken over", [&] {
            return !primaryOf(cluster).empty() && primaryOf(cluster) != former;
        }));
    }

    ASSERT_TRUE(placedAs("Placed"));
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 300s).ok());
    auto restored = base::parseJson(plugin({"restore", "shop", "-o", "json"}).out);
    ASSERT_TRUE(restored.ok());
    (*restored)["spec"]["database"]["replicas"] = 0;
    (*restored)["spec"]["database"].erase("backup");
    apply(base::dumpJson(*restored));
    ASSERT_TRUE(placedAs("Placed", "shop-restored"));
    ASSERT_TRUE(addPlan("shop-restored", "4"));
    EXPECT_TRUE(everyShardHas("shop-restored", "1,2,3,4"));
    EXPECT_TRUE(everyShardHas("shop", "1,2,3"));
}

TEST_F(Sharding, ChaosFailsOverOneClusterAndReportsEachShard) {
    apply(shopWith("replicas: 0, sharding: {logicalShards: 4, clusters: 2, replicas: 1}"));
    ASSERT_TRUE(placedAs("Placed"));
    const auto run = survives("shard-failover");
    EXPECT_THAT(base::textAt(run, "/status/targets/0/name"), HasSubstr("shop-pg-s1-"));
    const auto& accounts = base::arrayAt(run, "/status/measurements/writes/shards");
    std::cout << "SCENE chaos: " << base::dumpJson(accounts) << '\n';
    ASSERT_EQ(accounts.size(), 4U);
    EXPECT_GT(base::intAt(accounts[0], "/acknowledged"), 0);
    EXPECT_EQ(base::intAt(accounts[0], "/failed"), 0) << "it is on cluster 0";
}

TEST_F(Sharding, ARestoreHasThePlacementOfItsMoment) {
    const std::string database =
        "replicas: 0, backup: {}, databases: [{name: billing, cluster: 1}]";
    ASSERT_NO_FATAL_FAILURE(split(shopWith(database + shards(2))));
    EXPECT_EQ(field("scalableapp", "shop", "/status/sharding/shards/4/cluster"), "1");
    EXPECT_TRUE(conditionIs("shop", "ShardsBackedUp", "True"));
    const auto keys = lines("acknowledged");
    const auto moment =
        sql("--cluster=0", R"(select to_char(clock_timestamp() at time zone 'UTC', )"
                           R"('YYYY-MM-DD"T"HH24:MI:SS"Z"') from pg_sleep(1))")
            .substr(0, 20);
    pinShard3(0);
    ASSERT_TRUE(placedAs("Placed"));
    ASSERT_TRUE(kubectl({"exec", "customers", "--", "touch", "/dev/shm/stop"}).ok());
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 300s).ok());

    auto manifest =
        base::parseJson(plugin({"restore", "shop", "--time", moment, "-o", "json"}).out);
    ASSERT_TRUE(manifest.ok());
    (*manifest)["spec"]["database"]["sharding"]["paused"] = true;
    (*manifest)["spec"]["database"].erase("backup");
    apply(base::dumpJson(*manifest));
    ASSERT_TRUE(placedAs("MovesPaused", "shop-restored"));
    EXPECT_EQ(field("scalableapp", "shop-restored", "/status/sharding/shards/3/cluster"), "1");
    expectEachOnceInItsShard(keys, "shop-restored");
}

TEST_F(Sharding, ARestoreFromTheBucketFollowsARotationAndALostNamespace) {
    if (!havePower()) {
        GTEST_SKIP() << "the S3 server's image is loaded by the local cluster";
    }
    ASSERT_NO_FATAL_FAILURE(startStore());
    apply(kBucketSecrets);
    const auto manifest = shopWith("replicas: 0, backup: {" + inBucket() + "}" + shards(2));
    ASSERT_NO_FATAL_FAILURE(split(manifest));
    const auto keys = lines("acknowledged");
    ASSERT_TRUE(kubectl({"delete", "pod", "customers"}).ok());

    const auto rotated = plugin({"rotate", "shop"}, 300s);
    ASSERT_TRUE(rotated.ok()) << rotated.err;
    apply(manifest + R"yaml(  migration:
    command: [psql, "$(DATABASE_URL)", -c, "alter table purchases add note text"]
    overrides:
      podTemplatePatch:
        spec: {containers: [{name: task, image: "postgres:17", securityContext: {runAsUser: 999}}]}
)yaml");
    ASSERT_TRUE(isSeen());
    ASSERT_TRUE(becomesReady("shop", 180s));
    EXPECT_EQ(sql("--shard=3", "select count(note) from purchases"), "0\n");
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 300s).ok());

    ASSERT_TRUE(cluster({"delete", "namespace", ns()}, "", 240s).ok());
    ASSERT_TRUE(cluster({"create", "namespace", ns()}).ok());
    std::ofstream(file()) << manifest;
    const auto restore = plugin({"restore", "shop", "-f", file(), "--name", "shop"});
    ASSERT_TRUE(restore.ok()) << restore.err;
    apply(kBucketSecrets);
    apply(restore.out);
    ASSERT_TRUE(placedAs("Placed"));
    expectEachOnceInItsShard(keys, "shop");
}

}  // namespace
