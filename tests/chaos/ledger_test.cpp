// A ledger against stores that behave in ways a test decides, and against a real PostgreSQL that
// forgets, dies, or waits for a standby that never comes.
#include "chaos/ledger/ledger.h"

#include <gtest/gtest.h>

#include <atomic>
#include <functional>
#include <mutex>
#include <thread>

#include "chaos/ledger/postgres.h"
#include "chaos/ledger/shard_accounts.h"
#include "chaos/support/postgres.h"

namespace {

using namespace chaos::ledger;
using namespace std::chrono_literals;
using chaos::fake::PostgresServer;
using chaos::probe::Series;

TEST(Records, KnowEachOnceAndWhatOthersLack) {
    Records one;
    EXPECT_TRUE(one.add(0));
    EXPECT_TRUE(one.add(64));
    EXPECT_TRUE(one.add(1000));
    EXPECT_FALSE(one.add(64)) << "it was there";
    EXPECT_FALSE(one.add(-1));
    EXPECT_FALSE(one.add(kMaxRecords));
    EXPECT_EQ(one.count(), 3);
    Records other;
    other.add(64);
    other.add(65);
    EXPECT_EQ(one.missingIn(other), 2);
    EXPECT_EQ(other.missingIn(one), 1);
    EXPECT_EQ(one.missingIn(one), 0);
    EXPECT_FALSE(other.has(1000));
}

TEST(ShardAccounts, AWriteThatOneShardLostIsLostInTheTotal) {
    const base::WallTime now{1'800'000'000s};
    auto line = [&](base::WallTime at, int64_t lost, const char* view) {
        return chaos::probe::writeReadBack(
            {.at = at, .acknowledged = 10, .lost = lost, .problem = ""}, view);
    };
    ShardAccounts accounts({"shard_0", "shard_1"});
    auto total = [&] {
        const auto all =
            chaos::probe::parseSeries(accounts.added(line(now, 0, "writes"), "writes") + "\n");
        return all.views.at(0).series.readBack.value();
    };
    accounts.take("shard_0", line(now - 1s, 0, "shard"));
    EXPECT_LT(total().at, now - 1h) << "shard_1 has not been read";
    accounts.take("shard_1", line(now - 2s, 3, "shard"));
    EXPECT_EQ(total().at, now - 2s);
    EXPECT_EQ(total().acknowledged, 30);
    EXPECT_EQ(total().lost, 3);
    EXPECT_EQ(total().shards.at(1), (chaos::probe::ShardAccount{"shard_1", 10, 3, 0, 0}));
}

// Keeps in memory what `keeps` says, and acknowledges what `answers` says.
class Shelf final : public Store {
  public:
    std::function<bool(int64_t)> keeps = [](int64_t) { return true; };
    std::function<Outcome(int64_t)> answers = [](int64_t) { return Outcome::Ok; };
    std::atomic<bool> removed = false;
    bool preparesInTime = true;
    int hangingRemovals = 0;

    std::string target() const override { return "shelf"; }
    base::Status prepare(base::SteadyTime) override {
        return preparesInTime ? base::Status() : base::fail("timed out");
    }
    std::unique_ptr<Line> line(int) override { return std::make_unique<Reach>(*this); }
    base::Status readBack(Found& present, base::SteadyTime) override {
        std::lock_guard lock(mutex_);
        present.records = there_;
        return {};
    }
    base::Status remove(base::SteadyTime deadline) override {
        if (hangingRemovals-- > 0) {
            std::this_thread::sleep_until(deadline);
            return base::fail("timed out");
        }
        removed = true;
        return {};
    }

  private:
    class Reach final : public Line {
      public:
        explicit Reach(Shelf& shelf) : shelf_(shelf) {}
        Outcome open(base::SteadyTime) override {
            open_ = true;
            return Outcome::Ok;
        }
        bool isOpen() const override { return open_; }
        Outcome write(int64_t record, base::SteadyTime) override {
            std::lock_guard lock(shelf_.mutex_);
            if (shelf_.keeps(record)) {
                shelf_.there_.add(record);
            }
            auto answer = shelf_.answers(record);
            open_ = answer == Outcome::Ok;
            return answer;
        }

      private:
        Shelf& shelf_;
        bool open_ = false;
    };

    std::mutex mutex_;
    Records there_;
};

// What it writes about its writes. `meanwhile` runs beside it and ends it; empty: its time does.
Series kept(Store& store, LedgerOptions options, const std::function<void()>& meanwhile = {}) {
    std::string lines;
    Ledger ledger(
        options, store, "writes", [&](const std::string& line) { lines += line + "\n"; },
        base::systemClock());
    std::jthread writing([&] {
        auto done = ledger.run();
        EXPECT_TRUE(done) << done.error().message;
    });
    // In this thread: a server that it starts goes with it.
    if (meanwhile) {
        meanwhile();
        ledger.stop();
    }
    writing.join();
    auto all = chaos::probe::parseSeries(lines);
    EXPECT_EQ(all.malformed, 0) << lines;
    EXPECT_EQ(all.views.size(), 1U) << lines;
    return all.views.empty() ? Series() : all.views[0].series;
}

TEST(LedgerRemoval, IsTriedAgainWhenItsConnectionHangs) {
    Shelf shelf;
    shelf.hangingRemovals = 1;
    kept(shelf, {.duration = 50ms});
    EXPECT_TRUE(shelf.removed);
}

TEST(LedgerRemoval, AlsoFollowsAStartThatTimedOut) {
    Shelf shelf;
    shelf.preparesInTime = false;
    Ledger ledger(
        {.startWithin = 1ms}, shelf, "writes", [](const std::string&) {}, base::systemClock());
    EXPECT_FALSE(ledger.run());
    EXPECT_TRUE(shelf.removed);
}

struct Sum {
    int64_t sent = 0;
    int64_t ok = 0;
    int64_t longestGapMs = 0;
};

Sum sumOf(const Series& series) {
    Sum out;
    for (const auto& second : series.seconds) {
        out.sent += second.sent;
        out.ok += second.ok();
        out.longestGapMs = std::max(out.longestGapMs, second.gapMs);
    }
    return out;
}

TEST(Ledger, WritesAsOftenAsAskedAndFindsEverything) {
    Shelf shelf;
    auto series = kept(shelf, {.writesPerSecond = 200, .duration = 1s, .readEvery = 100ms});
    EXPECT_EQ(sumOf(series).sent, 200);
    EXPECT_EQ(sumOf(series).ok, 200);
    ASSERT_TRUE(series.readBack);
    EXPECT_EQ(series.readBack->problem, "");
    EXPECT_EQ(series.readBack->acknowledged, 200);
    EXPECT_EQ(series.readBack->lost, 0);
    EXPECT_TRUE(shelf.removed);
}

TEST(Ledger, OnlyWhatWasAcknowledgedCanBeLost) {
    Shelf shelf;
    shelf.keeps = [](int64_t record) { return record % 50 != 3 && record != 60; };
    shelf.answers = [](int64_t record) { return record % 50 == 3 ? Outcome::Broken : Outcome::Ok; };
    auto series = kept(shelf, {.writesPerSecond = 200, .duration = 1s});
    EXPECT_EQ(sumOf(series).sent, 200);
    EXPECT_EQ(sumOf(series).ok, 196);
    EXPECT_EQ(series.readBack->acknowledged, 196);
    EXPECT_EQ(series.readBack->lost, 1) << "record 60";
}

class RealLedger : public testing::Test {
  protected:
    void SetUp() override {
        if (!server.installed()) {
            GTEST_SKIP() << "there is no PostgreSQL (package postgresql)";
        }
    }
    std::unique_ptr<Postgres> store() const {
        auto made = Postgres::at(server.uri(), base::systemClock().wall() + 1h);
        EXPECT_TRUE(made);
        return std::move(*made);
    }
    std::string tables() const {
        return server.ask("SELECT count(*) FROM pg_tables WHERE tablename LIKE 'scalableapp%'");
    }
    // Returns when the ledger has written something.
    void writesMore(const Postgres& of) const {
        auto count = [&] { return server.ask("SELECT count(*) FROM " + of.table()); };
        while (tables() == "0") {
            std::this_thread::sleep_for(20ms);
        }
        for (auto before = count(); count() == before;) {
            std::this_thread::sleep_for(20ms);
        }
    }
    PostgresServer server;
};

// The server says "INSERT 0 1", commits, and the row is not there.
TEST_F(RealLedger, FindsOneRowInTenThousandThatTheServerForgets) {
    server.ask(R"sql(
        CREATE TABLE scalableapp_ledger_1700000000_0badcafe (record bigint);
        CREATE TABLE scalableapp_ledger_9900000000_0badcafe (record bigint);
        CREATE FUNCTION forget() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            EXECUTE format('DELETE FROM %I WHERE record = $1', TG_TABLE_NAME) USING NEW.record;
            RETURN NULL; END $$;
        CREATE FUNCTION plant() RETURNS event_trigger LANGUAGE plpgsql AS $$ DECLARE made record; BEGIN
            FOR made IN SELECT * FROM pg_event_trigger_ddl_commands() WHERE object_type = 'table' LOOP
                EXECUTE 'CREATE TRIGGER forgets AFTER INSERT ON ' || made.object_identity ||
                    ' FOR EACH ROW WHEN (NEW.record % 10000 = 500) EXECUTE FUNCTION forget()';
            END LOOP; END $$;
        CREATE EVENT TRIGGER plants ON ddl_command_end WHEN TAG IN ('CREATE TABLE')
            EXECUTE FUNCTION plant();)sql");
    auto series = kept(*store(), {.writesPerSecond = 300, .duration = 3s, .readEvery = 500ms});
    ASSERT_TRUE(series.readBack);
    EXPECT_EQ(series.readBack->problem, "");
    EXPECT_EQ(series.readBack->acknowledged, sumOf(series).ok);
    EXPECT_GT(series.readBack->acknowledged, 500);
    EXPECT_EQ(series.readBack->lost, 1);
    EXPECT_EQ(tables(), "1") << "its own is gone, and that of a ledger long over; not another's";
}

TEST_F(RealLedger, GoesOnAfterACrashAndTellsHowLongNothingWasWritten) {
    std::chrono::milliseconds down{0};
    auto of = store();
    auto series = kept(*of, {.writesPerSecond = 50, .duration = 10min}, [&] {
        writesMore(*of);
        auto from = std::chrono::steady_clock::now();
        server.crash();
        std::this_thread::sleep_for(1s);
        down = std::chrono::duration_cast<std::chrono::milliseconds>(
            std::chrono::steady_clock::now() - from);
        server.start();
        writesMore(*of);
    });
    auto sum = sumOf(series);
    EXPECT_LT(sum.ok, sum.sent);
    EXPECT_GE(sum.longestGapMs, down.count());
    EXPECT_EQ(series.readBack->problem, "");
    EXPECT_EQ(series.readBack->acknowledged, sum.ok);
    EXPECT_EQ(series.readBack->lost, 0);
}

// Commits that wait for a standby hold their sessions after the client is gone. An application's
// own connections must not be refused for that.
TEST_F(RealLedger, ThatGetsNoAnswersDoesNotFillTheServerWithSessions) {
    int most = 0;
    auto of = store();
    LedgerOptions options{
        .writesPerSecond = 50, .lines = 4, .timeout = 200ms, .duration = 10min, .readEvery = 1h};
    auto series = kept(*of, options, [&] {
        writesMore(*of);
        server.ask("ALTER SYSTEM SET synchronous_standby_names = 'nobody'");
        server.ask("SELECT pg_reload_conf()");
        for (int i = 0; i < 20; ++i) {
            std::this_thread::sleep_for(100ms);
            most = std::max(most, std::stoi(server.ask("SELECT count(*) FROM pg_stat_activity WHERE"
                                                       " application_name LIKE 'scalableapp%'")));
        }
        server.ask("ALTER SYSTEM RESET synchronous_standby_names");
        server.ask("SELECT pg_reload_conf()");
        writesMore(*of);
    });
    EXPECT_GT(sumOf(series).longestGapMs, 1000);
    EXPECT_GE(most, 4);
    EXPECT_LE(most, 8) << "two for each line";
    EXPECT_EQ(series.readBack->lost, 0);
    EXPECT_EQ(tables(), "0");
}

TEST(PostgresUri, AWrongOneIsNeverRepeated) {
    for (const char* uri : {"postgresql://app:s3cret@host:port:5432/x?y", "s3cret", "a='s3cret"}) {
        auto store = Postgres::at(uri, {});
        ASSERT_FALSE(store) << uri;
        EXPECT_EQ(store.error().message.find("s3cret"), std::string::npos) << uri;
    }
    auto store = Postgres::at("postgresql://app:s3cret@127.0.0.1:5433/shop", {});
    ASSERT_TRUE(store);
    EXPECT_EQ((*store)->target(), "postgresql://127.0.0.1:5433/shop");
}

}  // namespace
