// What people change of a running database, and a disk that is lost: one member at a time, and no
// acknowledged write is lost.
#include <algorithm>
#include <iostream>

#include "e2e/servers/writer.h"

namespace {

using namespace e2e;

class DatabaseChanges : public DatabaseTest {
  protected:
    static std::string database(int standbys, const char* memory, const char* connections) {
        return withDatabase(
            "replicas: " + std::to_string(standbys) +
            ", resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: " + memory +
            "}}, parameters: [{name: max_connections, value: \"" + connections + "\"}]");
    }

    // Every member is ready, and `holds` is true of it.
    bool everyMember(size_t count, const std::function<bool(const base::Json&)>& holds) const {
        auto pods = readyPods("shop", "database");
        return pods.size() == count && std::all_of(pods.begin(), pods.end(), holds);
    }

    bool everyMemberAnswers(size_t count, const std::string& sql, const std::string& answer) const {
        return everyMember(count, [&](const base::Json& pod) {
            return ask(base::textAt(pod, "/metadata/name"), sql) == answer + "\n";
        });
    }

    // Says how long no write got through since the last step, and begins the next one.
    void tell(const char* step) {
        auto since = acknowledged(last_);
        ASSERT_FALSE(since.numbers.empty()) << step;
        std::cout << step << ": " << since.longestGapMs << " ms without writes\n";
        EXPECT_LT(since.longestGapMs, 15000) << step;
        last_ = *since.numbers.rbegin();
    }

  private:
    int last_ = 0;
};

TEST_F(DatabaseChanges, GoOneMemberAtATimeAndLoseNothing) {
    apply(database(1, "512Mi", "100"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    startWriter();
    ASSERT_TRUE(eventually(60s, "the first writes are acknowledged",
                           [&] { return acknowledged().numbers.size() > 20; }));

    auto first = primary();
    apply(database(1, "500Mi", "100"));
    ASSERT_TRUE(eventually(240s, "both members have the new limit", [&] {
        return everyMember(2, [](const base::Json& pod) {
            return base::textAt(pod, "/spec/containers/0/resources/limits/memory") == "500Mi";
        });
    }));
    ASSERT_TRUE(becomesReady("shop", 120s));
    EXPECT_NE(primary(), first) << "the primary restarted without a switchover";
    tell("other resources");

    apply(database(1, "500Mi", "120"));
    ASSERT_TRUE(eventually(120s, "both members have the new parameter",
                           [&] { return everyMemberAnswers(2, "show max_connections", "120"); }));
    ASSERT_TRUE(becomesReady("shop", 120s));
    tell("a parameter that needs a restart");

    apply(database(1, "500Mi", "60"));
    ASSERT_TRUE(eventually(120s, "both members have the lower limit",
                           [&] { return everyMemberAnswers(2, "show max_connections", "60"); }));
    ASSERT_TRUE(becomesReady("shop", 120s));
    tell("a lower limit");

    auto before = primary();
    auto asked = plugin({"switchover", "shop"});
    EXPECT_EQ(asked.exitCode, 0) << asked.err;
    EXPECT_NE(primary(), before);
    ASSERT_TRUE(becomesReady("shop", 120s));
    tell("switchover");

    // The standby's disk: the volume goes with its pod, and both are made anew.
    auto disk = field("persistentvolumeclaim", "data-" + before, "/metadata/uid");
    ASSERT_EQ(
        kubectl({"delete", "persistentvolumeclaim", "data-" + before, "--wait=false"}).exitCode, 0);
    ASSERT_EQ(kubectl({"delete", "pod", before}).exitCode, 0);
    ASSERT_TRUE(eventually(180s, "the standby follows from another disk", [&] {
        return field("persistentvolumeclaim", "data-" + before, "/metadata/uid") != disk &&
               everyMemberAnswers(2, "select count(*) > 0 from written", "t");
    }));
    ASSERT_TRUE(becomesReady("shop", 120s));
    tell("a lost disk");

    apply(database(2, "500Mi", "60"));
    ASSERT_TRUE(eventually(180s, "a third member follows", [&] {
        return everyMemberAnswers(3, "select count(*) > 0 from written", "t");
    }));
    ASSERT_TRUE(becomesReady("shop", 120s));
    ASSERT_NE(field("scalableapp", "shop", "/status/database/synchronousStandby"), "shop-pg-2");
    asked = plugin({"switchover", "shop", "--to", "shop-pg-2"});
    EXPECT_EQ(asked.exitCode, 0) << asked.err;
    EXPECT_TRUE(eventually(60s, "one standby is synchronous again", [&] {
        return ask("shop-pg-2", "select sync_state from pg_stat_replication order by 1") ==
               "async\nsync\n";
    }));
    tell("switchover to a standby that was not synchronous");

    apply(database(1, "500Mi", "60"));
    ASSERT_TRUE(eventually(120s, "the third member is gone",
                           [&] { return gone("pod", "shop-pg-2") && !primary().empty(); }));
    EXPECT_TRUE(exists("persistentvolumeclaim", "data-shop-pg-2"));
    ASSERT_TRUE(becomesReady("shop", 120s));
    tell("one member more, and one less");

    EXPECT_EQ(missing(stored(), acknowledged().numbers), 0U);
}

TEST_F(DatabaseChanges, ADeletedBindingComesBackAsItWas) {
    apply(withDatabase("replicas: 0"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    auto uri = field("secret", "shop-database", "/data/uri");
    ASSERT_TRUE(kubectl({"delete", "secret", "shop-database"}).ok());
    becomes(R"({"spec":{"web":{"env":[{"name":"ROLLOUT","value":"2"}]}}})", 90s);
    EXPECT_TRUE(field("secret", "shop-database", "/data/uri") == uri);
}

// Nobody resizes the local cluster's volumes: their claims tell what was asked of the driver.
TEST_F(DatabaseChanges, GrowVolumesWhereTheirClassCan) {
    apply("apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: " + ns() +
          "}\nprovisioner: disk.scalableapp.dev\nparameters: {scope: node}\n"
          "volumeBindingMode: WaitForFirstConsumer\nallowVolumeExpansion: true\n");
    auto database = [&](const std::string& size, const std::string& storageClass) {
        return shop("  database: {replicas: 0, storage: {sizeGiB: " + size +
                    ", storageClassName: " + storageClass +
                    "},\n    resources: {requests: {cpu: 50m, memory: 64Mi}}}\n");
    };
    auto other = [](std::string yaml) {
        return yaml.replace(yaml.find("name: shop"), 10, "name: fixed");
    };
    apply(database("1", ns()));
    apply(other(database("1", "node-disk")));
    ASSERT_TRUE(becomesReady("shop", 240s));
    ASSERT_TRUE(becomesReady("fixed", 240s));

    apply(database("2", ns()));
    apply(other(database("2", "node-disk")));
    EXPECT_TRUE(eventually(30s, "a larger volume is asked for", [&] {
        return field("persistentvolumeclaim", "data-shop-pg-0",
                     "/spec/resources/requests/storage") == "2Gi";
    }));
    EXPECT_TRUE(eventually(30s, "the status says that the other cannot grow", [&] {
        return base::textAt(condition("fixed", "Ready"), "/reason") == "VolumeCannotGrow";
    }));
    EXPECT_TRUE(conditionIs("fixed", "DatabaseReady", "True"));
    EXPECT_TRUE(conditionIs("shop", "Ready", "True"));
    cluster({"delete", "storageclass", ns()});
}

// No image with another C library is at hand, so the test changes the record beside the data.
TEST_F(DatabaseChanges, AnImageThatSortsDifferentlyIsRefusedUntilItMayReindex) {
    const std::string record = "/data/pgdata/collation.json";
    const auto recorded = [&](const char* pod) {
        return kubectl({"exec", pod, "-c", "postgres", "--", "cat", record}).out;
    };
    apply(database(1, "512Mi", "100"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_EQ(ask(primary(), "select datlocprovider from pg_database where datname = 'app'"),
              "b\n");
    EXPECT_TRUE(eventually(30s, "both members have the record", [&] {
        return recorded("shop-pg-0").find("glibc 2.") != std::string::npos &&
               recorded("shop-pg-0") == recorded("shop-pg-1");
    }));
    becomes(R"({"spec": {"database": {"replicas": 0}}})");
    // The application is Ready while the other member, if it leads, still hands over.
    ASSERT_TRUE(eventually(90s, "shop-pg-0 is the only member",
                           [&] { return gone("pod", "shop-pg-1") && primary() == "shop-pg-0"; }));
    ask("shop-pg-0", "create table names (name text collate \"en_US.utf8\" primary key)");
    const std::string fileOfIndex = "select pg_relation_filenode('names_pkey')";
    const auto before = ask("shop-pg-0", fileOfIndex);
    ASSERT_TRUE(kubectl({"exec", "-i", "shop-pg-0", "-c", "postgres", "--", "tee", record},
                        R"({"libc": "glibc 2.31", "icu": "", "uses": ["libc"]})")
                    .ok());
    ASSERT_TRUE(kubectl({"delete", "pod", "shop-pg-0"}, "", 90s).ok());
    ASSERT_TRUE(eventually(120s, "the status has the remedy", [&] {
        return base::textAt(condition("shop", "Ready"), "/message").find("collationChange") !=
               std::string::npos;
    })) << condition("shop", "Ready");

    becomes(R"({"spec": {"database": {"collationChange": "Reindex"}}})");
    EXPECT_TRUE(eventually(60s, "the record has the image's library", [&] {
        const auto now = recorded("shop-pg-0");
        return !now.empty() && now.find("2.31") == std::string::npos;
    }));
    EXPECT_NE(ask("shop-pg-0", fileOfIndex), before);
}

}  // namespace
