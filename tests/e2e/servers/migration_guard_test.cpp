// `migration.guard` with the Django example, whose visitors must not notice a migration.
#include <gmock/gmock.h>

#include <future>
#include <iostream>

#include "e2e/support/visitors.h"

namespace {

using namespace e2e;
using testing::HasSubstr;
using testing::Not;

// A release is an image and a command, so each of these commands is a migration of its own.
base::Json migrationOf(const std::string& sql) {
    return base::Json::array(
        {"python", "-c",
         "import os, psycopg, sys; psycopg.connect(os.environ['DATABASE_URL'], "
         "autocommit=True).execute(sys.argv[1])",
         sql});
}

// The guard would wait for a transaction that began before the attempt, so these attempts sleep
// until the test has begun one.
std::string sleepInFirst(int attempts) {
    return "DO $body$ BEGIN IF nextval('attempts') <= " + std::to_string(attempts) +
           " THEN PERFORM pg_sleep(600); END IF; "
           "EXCEPTION WHEN query_canceled THEN NULL; END $body$; ";
}

class MigrationGuard : public VisitedTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "needs the local cluster, into which the example's image is loaded";
        }
        const auto built = run({E2E_EXAMPLES "/../tests/e2e/examples/image", "django"}, "", 480s);
        if (constexpr int kSkip = 77; built.exitCode == kSkip) {
            GTEST_SKIP() << built.err;
        }
        ASSERT_TRUE(built.ok()) << built.err;
        const auto loaded = power({"load-image", built.out.substr(0, built.out.find('\n'))}, 240s);
        ASSERT_TRUE(loaded.ok()) << loaded.err;
        VisitedTest::SetUp();
    }

    // Each visitor reads words_total.words, and nothing reads words_document.
    void start(int standbys) {
        apply(R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  runAsUser: 1000
  env: [{name: ALLOWED_HOSTS, value: "*"}, {name: SECRET_KEY, value: test}, {name: QUEUE_URL, value: "memory://"}]
  web: {image: "words-django:1", port: 8000}
  migration: {command: [python, manage.py, migrate], guard: {}}
  database: {replicas: )" +
              std::to_string(standbys) + "}\n");
        ASSERT_TRUE(becomesReady("shop", 300s));
        sendVisitors({.path = "/total", .requestsPerSecond = 20, .timeoutMilliseconds = 10000});
        // The members note their counts a few seconds after a rollout, and only later calls count.
        const auto began = tally().lastSecond;
        ASSERT_TRUE(eventually(60s, "the visitors have come for a while",
                               [&] { return tally().lastSecond > began + 10; }));
    }

    void migrate(const std::string& sql) {
        change(base::dumpJson({{"spec", {{"migration", {{"command", migrationOf(sql)}}}}}}));
    }

    std::string guard(const std::string& key) const {
        return field("scalableapp", "shop", "/status/migration/guard/" + key);
    }

    std::string migrated(const std::string& key) const {
        return base::textAt(condition("shop", "Migrated"), "/" + key);
    }

    [[nodiscard]] testing::AssertionResult ends(const std::string& reason) const {
        return eventually(180s, "the migration fails with " + reason,
                          [&] { return migrated("reason") == reason; })
               << migrated("message");
    }

    [[nodiscard]] testing::AssertionResult succeeds() const {
        return eventually(300s, "the migration is done",
                          [&] { return migrated("status") == "True"; })
               << migrated("message");
    }

    RunResult onPrimary(std::vector<std::string> command,
                        std::chrono::seconds timeout = 60s) const {
        command.insert(command.begin(),
                       {"exec", field("scalableapp", "shop", "/status/database/primary"), "-c",
                        "postgres", "--"});
        return kubectl(std::move(command), "", timeout);
    }

    std::string query(const std::string& sql) const {
        return onPrimary({"psql", "-d", "app", "-Atc", sql}).out;
    }

    [[nodiscard]] testing::AssertionResult migrationSleeps() const {
        return eventually(180s, "the migration has connected", [&] {
            return query(
                       "SELECT count(*) FROM pg_stat_activity WHERE usename = 'app-migration' AND "
                       "wait_event = 'PgSleep'") == "1\n";
        });
    }

    void wake(const std::string& user) const {
        EXPECT_EQ(query("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = "
                        "'PgSleep' AND usename = '" +
                        user + "'"),
                  "t\n");
    }

    bool retryWaits() const {
        return guard("step") == "Waiting" && guard("findings/0/reason") == "MigrationBlocked";
    }

    // Lets the next attempt run into a long report.
    void blockAttemptUntil(const std::function<bool()>& wasEnded) const {
        ASSERT_TRUE(migrationSleeps());
        const auto report = std::async(std::launch::async, [&] {
            return onPrimary(
                {"psql", "-d", "app", "-c", "SELECT count(*), pg_sleep(240) FROM words_total"},
                300s);
        });
        ASSERT_TRUE(eventually(60s, "the report runs", [&] {
            return query("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'") ==
                   "2\n";
        }));
        wake("app-migration");
        EXPECT_TRUE(eventually(120s, "the guard has ended the attempt", wasEnded));
        wake("postgres");
        report.wait();
    }

    // expectNobodyFailed() would wait for almost a minute at this rate.
    void expectNoFailedRequest(const std::string& what) const {
        const auto until = tally().lastSecond + 3;
        ASSERT_TRUE(
            eventually(60s, "visitors after it", [&] { return tally().lastSecond > until; }));
        const auto all = tally();
        std::cout << "SCENE " << what << ": " << all.sent << " requests, " << all.sent - all.ok
                  << " failed, longest gap " << all.longestGapMs << " ms\n";
        EXPECT_EQ(all.sent - all.ok, 0) << base::dumpJson(base::Json(all.errors));
    }

    void expectNothingLeft() const {
        const auto dump = onPrimary({"pg_dump", "--schema-only", "app"}).out;
        EXPECT_THAT(dump, HasSubstr("words_total"));
        EXPECT_THAT(dump, Not(HasSubstr("scalableapp")));
        EXPECT_THAT(dump, Not(HasSubstr("app-migration")));
    }
};

TEST_F(MigrationGuard, RefusesToDropAUsedColumnAndDropsAnUnusedOne) {
    ASSERT_NO_FATAL_FAILURE(start(0));

    migrate("ALTER TABLE words_total DROP COLUMN words");
    ASSERT_TRUE(ends("MigrationBreaksRelease"));
    EXPECT_THAT(migrated("message"), HasSubstr("words_total.words does not exist"));
    EXPECT_THAT(plugin({"status", "shop"}).out, HasSubstr("migration.guard.accept"));
    expectNothingLeft();

    migrate("ALTER TABLE words_document DROP COLUMN runs");
    ASSERT_TRUE(succeeds());
    std::cout << "SCENE " << migrated("message") << "\n";
    EXPECT_THAT(migrated("message"), testing::ContainsRegex("; [1-9] statements? seen in"));
    EXPECT_EQ(guard("unenforced"), "");
    expectNothingLeft();
    expectNoFailedRequest("a refused and a harmless migration");

    migrate("ALTER TABLE words_total RENAME words TO count");
    ASSERT_TRUE(ends("MigrationBreaksRelease"));
    change(R"({"spec":{"migration":{"guard":{"accept":"words-django:1"}}}})");
    ASSERT_TRUE(succeeds());
    EXPECT_EQ(base::boolAt(get("scalableapp", "shop").value_or(base::Json()),
                           "/status/migration/guard/breaksPrevious"),
              true);
}

TEST_F(MigrationGuard, ItsAdviceAfterTheLastRetryWorks) {
    ASSERT_NO_FATAL_FAILURE(start(0));
    ASSERT_EQ(query("SET ROLE app; CREATE SEQUENCE attempts"), "SET\nCREATE SEQUENCE\n");
    migrate(sleepInFirst(4) + "ALTER TABLE words_total ADD note text");
    for (int retry = 1; retry <= 3; ++retry) {
        ASSERT_NO_FATAL_FAILURE(blockAttemptUntil([&] { return retryWaits(); }));
    }
    ASSERT_NO_FATAL_FAILURE(
        blockAttemptUntil([&] { return migrated("reason") == "MigrationBlocked"; }));
    EXPECT_THAT(migrated("message"), HasSubstr("no retry is left"));

    followAdvice("delete job");
    ASSERT_TRUE(succeeds());
    EXPECT_EQ(query("SELECT last_value, (SELECT count(note) FROM words_total) FROM attempts"),
              "5|0\n");
    expectNoFailedRequest("four blocked attempts and the advice");
}

TEST_F(MigrationGuard, RetriesBehindALongTransactionAndCleansUpAfterAFailover) {
    ASSERT_NO_FATAL_FAILURE(start(1));

    ASSERT_EQ(query("SET ROLE app; CREATE SEQUENCE attempts"), "SET\nCREATE SEQUENCE\n");
    const auto firstSleeps = sleepInFirst(1);
    migrate(firstSleeps + "ALTER TABLE words_total ADD note text");
    const auto primary = field("scalableapp", "shop", "/status/database/primary");
    ASSERT_NO_FATAL_FAILURE(blockAttemptUntil([&] { return retryWaits(); }));
    ASSERT_TRUE(succeeds());
    EXPECT_EQ(query("SELECT last_value FROM attempts"), "2\n");
    expectNoFailedRequest("a migration behind a long transaction");

    ASSERT_EQ(query("ALTER SEQUENCE attempts RESTART"), "ALTER SEQUENCE\n");
    migrate(firstSleeps + "ALTER TABLE words_total DROP COLUMN words");
    ASSERT_TRUE(migrationSleeps());
    // A commit, so that the standby has it and the next attempt does not sleep.
    ASSERT_EQ(query("SELECT setval('attempts', 5)"), "5\n");
    ASSERT_TRUE(plugin({"switchover", "shop"}, 180s).ok());
    ASSERT_TRUE(ends("MigrationBreaksRelease"));
    EXPECT_NE(field("scalableapp", "shop", "/status/database/primary"), primary);
    expectNothingLeft();
}

}  // namespace
