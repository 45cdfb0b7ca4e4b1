// Backups and restores against a real S3 server, and backups on a volume.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "e2e/servers/bucket.h"
#include "e2e/servers/writer.h"
#include "e2e/support/listeners.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

constexpr const char* kSmall =
    "resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 512Mi}}, ";

class Backup : public WithBucket<DatabaseTest> {
  protected:
    testing::AssertionResult has(const std::string& app, const char* type,
                                 const std::string& reason) const {
        return eventually(180s, app + "'s " + type + " has the reason " + reason,
                          [&] { return base::textAt(condition(app, type), "/reason") == reason; })
               << "; it is " << base::dumpJson(condition(app, type));
    }

    void awaitWrites() const {
        const auto until = acknowledged().numbers.size() + 15;
        ASSERT_TRUE(eventually(120s, "writes are acknowledged",
                               [&] { return acknowledged().numbers.size() > until; }));
    }

    // A whole second that is later than every commit so far, and already past.
    std::string moment() const {
        return ask(primary(),
                   "select to_char(clock_timestamp() at time zone 'UTC', "
                   "'YYYY-MM-DD\"T\"HH24:MI:SS\"Z\"') "
                   "from pg_sleep(1)")
            .substr(0, 20);
    }

    void awaitArchive(const std::string& time) const {
        ask(primary(), "select pg_switch_wal() from txid_current()");
        ASSERT_TRUE(eventually(120s, "the archive covers " + time, [&] {
            auto list = base::parseJson(plugin({"backup", "list", "shop", "-o", "json"}).out);
            return list && base::textAt(*list, "/latest") >= time;
        }));
    }

    void rehearse(const std::string& job) const {
        ASSERT_TRUE(kubectl({"create", "job", job, "--from=cronjob/shop-rehearsal"}).ok());
        ASSERT_TRUE(eventually(180s, "the rehearsal has ended", [&] {
            return field("scalableapp", "shop", "/status/backup/rehearsal/job") == job;
        }));
    }
};

TEST_F(Backup, ADroppedTableAndADeletedNamespaceComeBackFromTheBucket) {
    if (!havePower()) {
        GTEST_SKIP() << "the S3 server's image is loaded by the local cluster";
    }
    ASSERT_NO_FATAL_FAILURE(startStore());
    const auto manifest =
        withDatabase(kSmall + ("replicas: 1, backup: {" + inBucket()) +
                     ", rehearsal: {query: \"select count(*) > 0 from written\"}}");
    apply(kBucketSecrets);
    apply(manifest);
    ASSERT_TRUE(becomesReady("shop", 240s));
    startWriter();
    ASSERT_TRUE(has("shop", "BackupReady", "Serving"));
    EXPECT_TRUE(e2e::listenOnBothFamilies(list("pods", "scalableapp.dev/tier")));
    ASSERT_NO_FATAL_FAILURE(awaitWrites());
    const auto switched = plugin({"switchover", "shop"});
    ASSERT_TRUE(switched.ok()) << switched.err;
    ASSERT_NO_FATAL_FAILURE(awaitWrites());
    const auto written = acknowledged().numbers;
    const auto beforeDrop = moment();
    ASSERT_NO_FATAL_FAILURE(awaitArchive(beforeDrop));
    ASSERT_NO_FATAL_FAILURE(rehearse("first"));
    EXPECT_TRUE(conditionIs("shop", "RehearsalPassed", "True"))
        << condition("shop", "RehearsalPassed");
    EXPECT_TRUE(conditionIs("shop", "ArchiveHealthy", "True"));
    ASSERT_EQ(ask(primary(), "drop table written"), "DROP TABLE\n");
    const auto afterDrop = plugin({"backup", "now", "shop"});
    EXPECT_THAT(afterDrop.out, HasSubstr("Incremental backup")) << afterDrop.err;
    // The restored database's history then lists a timeline that begins after its own first backup.
    ask(primary(), "select pg_switch_wal() from txid_current()");
    ASSERT_TRUE(plugin({"switchover", "shop"}).ok());
    ASSERT_NO_FATAL_FAILURE(awaitArchive(moment()));

    const auto password = field("secret", "shop-database", "/data/password");
    ASSERT_TRUE(cluster({"delete", "namespace", ns()}, "", 240s).ok());
    ASSERT_TRUE(cluster({"create", "namespace", ns()}).ok());
    std::ofstream(file()) << manifest;
    const auto restore =
        plugin({"restore", "shop", "-f", file(), "--time", beforeDrop, "--name", "shop"});
    ASSERT_TRUE(restore.ok()) << restore.err;
    apply(kBucketSecrets);
    apply(restore.out);
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_NE(field("secret", "shop-database", "/data/password"), password);
    EXPECT_EQ(missing(stored(), written), 0U);
    EXPECT_EQ(field("scalableapp", "shop", "/status/database/restored/targetTime"), beforeDrop);
    EXPECT_TRUE(has("shop", "BackupReady", "Serving"));
}

TEST_F(Backup, OnAVolumeIsAddedLaterRestoresBesideTheOriginalAndNamesWhatIsWrong) {
    apply(withDatabase(kSmall + std::string("replicas: 0")));
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_EQ(field("scalableapp", "shop", "/status/singlePointsOfFailure/1/what"), "no backup");
    const auto started = ask(primary(), "select pg_postmaster_start_time()");
    apply(withDatabase(kSmall + std::string("replicas: 0, backup: {storage: {sizeGiB: 1}}")));
    ASSERT_TRUE(has("shop", "BackupReady", "Serving"));
    EXPECT_THAT(base::textAt(condition("shop", "BackupReady"), "/message"),
                HasSubstr("does not survive the cluster"));
    EXPECT_EQ(ask(primary(), "select pg_postmaster_start_time()"), started);
    ask(primary(), "create table written as select 7 as number");
    ASSERT_TRUE(kubectl({"create", "job", "scheduled", "--from=cronjob/shop-backup"}).ok());
    EXPECT_TRUE(
        kubectl({"wait", "--for=condition=Complete", "job/scheduled", "--timeout=120s"}, "", 130s)
            .ok());

    auto restore = base::parseJson(plugin({"restore", "shop", "--name", "copy", "-o", "json"}).out);
    ASSERT_TRUE(restore.ok());
    (*restore)["spec"]["database"].erase("backup");
    (*restore)["spec"]["database"]["restore"]["targetTime"] = "2020-01-01T00:00:00Z";
    apply(base::dumpJson(*restore));
    ASSERT_TRUE(has("copy", "Ready", "RestoreFailed"));
    EXPECT_THAT(base::textAt(condition("copy", "Ready"), "/message"),
                HasSubstr("before the first backup"));
    (*restore)["spec"]["database"]["restore"].erase("targetTime");
    apply(base::dumpJson(*restore));
    ASSERT_TRUE(becomesReady("copy", 240s));
    EXPECT_EQ(ask("copy-pg-0", "select number from written"), "7\n");

    const auto lost =
        ask(primary(), "select pg_walfile_name(pg_switch_wal()) from txid_current()").substr(0, 24);
    ask(primary(), "drop table written");
    ASSERT_NO_FATAL_FAILURE(awaitArchive(moment()));
    // Without a primary no new backup closes the gap before the rehearsal sees it.
    change(R"({"spec": {"management": "Observe"}})");
    ASSERT_TRUE(kubectl({"scale", "statefulset/shop-pg", "--replicas=0"}).ok());
    ASSERT_TRUE(eventually(90s, "the primary is gone", [&] { return gone("pod", "shop-pg-0"); }));
    ASSERT_TRUE(kubectl({"exec", "shop-backup-0", "--", "/patroni/bin/python3", "-c",
                         "import glob, os; os.remove(glob.glob('/data/repository/archive/app/*/*/" +
                             lost + "-*')[0])"})
                    .ok());
    ASSERT_NO_FATAL_FAILURE(rehearse("without-wal"));
    EXPECT_THAT(base::textAt(condition("shop", "RehearsalPassed"), "/message"),
                HasSubstr("the archive lacks " + lost));
    EXPECT_THAT(plugin({"backup", "list", "shop"}).out, HasSubstr("the archive lacks " + lost));
    EXPECT_TRUE(has("shop", "ArchiveHealthy", "WalMissing"));
}

}  // namespace
