// The slowest statements and the lock waits that `advise` lists, from a real PostgreSQL.
#include "cli/load/statements.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <thread>

#include "chaos/support/postgres.h"
#include "cli/advice/advice.h"
#include "cli/check/pooler_checks.h"
#include "cli/load/sql_text.h"

namespace statements_test {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

TEST(SqlText, HasNoConstants) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"SELECT a1, \"b 2\" FROM t\n  WHERE c = 'it''s' AND d > -1.5e3 AND e = $12",
         "SELECT a1, \"b 2\" FROM t WHERE c = ? AND d > -? AND e = ?"},
        {"/* user: 'a /* b */ c */ select 0x1F -- secret\n, $x$ a $$ ; $x$, $$b$$",
         "select ? , ?, ?"},
        {R"(select E'a\'secret', 1)", "select E?"},
        {R"(select 'a\', 'secret')", "select ?"},
        {"select a$b$, 'secret', c$b$", "select a$b$, ?, c$b$"},
        {"insert into t values ('cut off in a secr", "insert into t values (?"},
        {"select $tag$cut off in a secr", "select ?"},
        {"select 1 /* cut off in a secr", "select ?"},
        {"ALTER ROLE app PASSWORD 'secret'", "ALTER ROLE ..."},
        {"select 1; set app.key = secret;", "select ?; set ..."},
        {"begin; lock table public.orders in share mode", "begin; lock table public.orders ..."},
        {"ALTER TABLE orders ADD key text DEFAULT 'secret'", "ALTER TABLE orders ..."},
        {"DO $$ begin perform 'secret'; end $$", "DO ..."},
        {"secret", "..."},
        {"select \"a\x1b[2J\"", R"(select "a\x1b[2J")"},
        {"", ""}};
    for (const auto& [sql, shown] : cases) {
        EXPECT_THAT(cli::load::withoutConstants(sql), testing::StrCaseEq(shown)) << sql;
    }
    const auto cut =
        cli::load::withoutConstants("select " + std::string(900, 'a') + " from orders");
    EXPECT_THAT(cut, AllOf(testing::SizeIs(305), testing::EndsWith("a from orders")));
}

class DatabaseStatements : public testing::Test {
  protected:
    void SetUp() override {
        if (!server_.installed()) {
            GTEST_SKIP() << "no PostgreSQL";
        }
        server_.ask("CREATE ROLE app LOGIN CREATEROLE");
        server_.ask("CREATE DATABASE app OWNER app");
    }

    void preload() {
        server_.ask("ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements");
        server_.crash();
        server_.start();
    }

    std::vector<std::string> asApplication(const std::vector<std::string>& commands) const {
        std::vector<std::string> out{"psql", "-X", server_.uri() + "?user=app&dbname=app"};
        for (const auto& command : commands) {
            out.insert(out.end(), {"-c", command});
        }
        return out;
    }

    bool await(const std::string& activity) const {
        for (int i = 0; i < 600; ++i) {
            if (!server_.ask("SELECT 1 FROM pg_stat_activity WHERE " + activity).empty()) {
                return true;
            }
            std::this_thread::sleep_for(50ms);
        }
        return false;
    }

    cli::load::Statements measure(std::chrono::seconds time) const {
        auto command = cli::load::statementsCommand(time);
        command.insert(command.begin(),
                       {"env", "PGHOST=127.0.0.1", "PGPORT=" + server_.ask("SHOW port")});
        const auto result = e2e::run(command);
        EXPECT_TRUE(result.ok()) << result.err;
        return cli::load::statementsOf({{"shop-pg-0", result.out}}, "kubectl");
    }

    chaos::fake::PostgresServer server_;
};

TEST_F(DatabaseStatements, ListsThoseOfTheMeasurementAndWhoHoldsALock) {
    preload();
    server_.ask("CREATE EXTENSION pg_stat_statements");
    ASSERT_TRUE(e2e::run(asApplication(
                             {"CREATE TABLE orders (mail text)", "SELECT pg_sleep(1) AS earlier"}))
                    .ok());
    const auto log = testing::TempDir() + "statements.log";
    const e2e::Background holder(asApplication({"BEGIN", "LOCK TABLE orders /* secret */",
                                                "\\! while kill -0 $PPID; do sleep 1; done"}),
                                 log);
    ASSERT_TRUE(await("state = 'idle in transaction' AND query ~ '^LOCK'"));
    const e2e::Background first(asApplication({"SELECT FROM orders WHERE mail = 'secret1'"}), log);
    const e2e::Background second(asApplication({"SELECT FROM orders WHERE mail = 'secret2'"}), log);
    ASSERT_TRUE(await("wait_event = 'relation' HAVING count(*) = 2"));

    auto measured = std::async(std::launch::async, [&] { return measure(6s); });
    ASSERT_TRUE(await("application_name = 'kubectl-scalableapp' AND query ~ 'pg_blocking_pids'"));
    ASSERT_TRUE(
        e2e::run(asApplication({"SELECT pg_sleep(0.2), 'secret'", "SELECT pg_sleep(0.2), 'secret3'",
                                "CREATE ROLE other PASSWORD 'secret'"}))
            .ok());
    const auto found = measured.get();

    EXPECT_EQ(found.problem, "");
    ASSERT_EQ(found.slowest.size(), 2U);
    EXPECT_EQ(found.slowest[0].text, "SELECT pg_sleep(?), ?");
    EXPECT_EQ(found.slowest[0].calls, 2);
    EXPECT_GE(found.slowest[0].milliseconds, 400);
    EXPECT_EQ(found.slowest[1].text, "CREATE ROLE ...");
    const auto app = *base::parseJson(R"({"apiVersion": "scalableapp.dev/v1alpha1",
        "kind": "ScalableApp", "metadata": {"name": "shop"}, "spec": {"web": {"image": "shop:1"}}})");
    const auto advice = cli::advice::adviceFor({.app = app, .pods = {}, .view = {}}, {}, found);
    ASSERT_TRUE(advice);
    EXPECT_THAT(
        cli::advice::text(*advice),
        AllOf(HasSubstr("2 sessions waited up to "),
              HasSubstr("SELECT FROM orders WHERE mail = ?\n    blocked by an idle session, "
                        "whose last statement was: LOCK TABLE orders\n"),
              HasSubstr(" s in 2 calls, "), Not(HasSubstr("secret")),
              Not(HasSubstr("Too little traffic"))));
    EXPECT_THAT(base::dumpJson(cli::advice::json(*advice)),
                AllOf(HasSubstr(R"("blockedBy":"LOCK TABLE orders")"), Not(HasSubstr("secret"))));
}

TEST_F(DatabaseStatements, SaysHowToGetThemWhereTheyAreNotCollected) {
    EXPECT_THAT(measure(1s).problem, HasSubstr("add pg_stat_statements to `database.extensions`"));
    preload();
    EXPECT_THAT(measure(1s).problem, HasSubstr("-c 'CREATE EXTENSION pg_stat_statements'"));
    server_.ask("CREATE EXTENSION pg_stat_statements");
    const auto found = measure(1s);
    EXPECT_EQ(found.problem, "");
    EXPECT_THAT(found.slowest, IsEmpty());
}

TEST_F(DatabaseStatements, NamesWhatAPoolerWouldBreak) {
    EXPECT_THAT(cli::poolingCheck(measure(0s)).what, HasSubstr("not checked"));
    preload();
    server_.ask("CREATE EXTENSION pg_stat_statements");
    server_.ask("SELECT pg_advisory_lock(1)");  // a superuser is not the application
    ASSERT_TRUE(
        e2e::run(asApplication({"SELECT pg_advisory_xact_lock(1) AS listen", "UNLISTEN *"})).ok());
    EXPECT_EQ(cli::poolingCheck(measure(0s)).verdict, cli::Verdict::Good);

    ASSERT_TRUE(e2e::run(asApplication({"SELECT pg_advisory_lock(2)",
                                        "SELECT PG_TRY_ADVISORY_LOCK(3)", "/* jobs */ LISTEN a"}))
                    .ok());
    const auto check = cli::poolingCheck(measure(0s));
    EXPECT_THAT(check.what,
                HasSubstr("LISTEN (1 call) and session-level advisory locks (2 calls)"));
    EXPECT_THAT(check.remedy, HasSubstr("`database.pooler.mode: Session`"));
}

TEST_F(DatabaseStatements, NamesTheSessionStateOfApplicationsAndNotThatOfDrivers) {
    preload();
    server_.ask("CREATE EXTENSION pg_stat_statements");
    ASSERT_TRUE(
        e2e::run(asApplication({"SET client_min_messages TO 'warning'",
                                "SET standard_conforming_strings = on",
                                "SET intervalstyle = iso_8601", "SET SESSION timezone TO 'UTC'",
                                "SET TIME ZONE 'UTC'", "SET extra_float_digits = 3",
                                "SELECT set_config('TimeZone', 'UTC', false)",
                                "SET application_name = 'PostgreSQL JDBC Driver'", "BEGIN",
                                "SET LOCAL app.tenant = 'a'",
                                "CREATE TEMP TABLE brief () ON COMMIT DROP", "COMMIT"}))
            .ok());
    EXPECT_THAT(measure(0s).sessionFeatures, IsEmpty());

    ASSERT_TRUE(e2e::run(asApplication({"/* a */ SET app.tenant = 'secret' /* b */",
                                        "SET SESSION work_mem = '7MB'", "SET ROLE NONE",
                                        "CREATE TEMP TABLE cart ()",
                                        "DECLARE rest CURSOR WITH HOLD FOR SELECT 1"}))
                    .ok());
    EXPECT_THAT(cli::poolingCheck(measure(0s)).what,
                AllOf(HasSubstr("SET app.tenant (1 call)"), HasSubstr("SET work_mem"),
                      HasSubstr("SET role"), HasSubstr("temporary tables"),
                      HasSubstr("cursors WITH HOLD"), Not(HasSubstr("secret"))));
}

TEST(Statements, AFailureShowsNoStatement) {
    const base::Result<std::string> failed = base::fail(R"(pg-0: {"waits" : "select 'secret'")");
    EXPECT_EQ(cli::load::statementsOf({{"pg-0", failed}}, "kubectl").problem,
              "pg-0: the connection ended during the measurement");
}

}  // namespace
}  // namespace statements_test
