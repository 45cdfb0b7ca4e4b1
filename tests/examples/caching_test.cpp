// The cache patterns against a real Redis, and what each costs when it is lost.
#include <atomic>

#include "examples/stores_test.h"
#include "shop/caching/local_cache.h"
#include "shop/caching/refresh_ahead.h"
#include "shop/caching/write_behind.h"
#include "shop/caching/write_through.h"
#include "shop/showcase.h"

namespace {

using namespace std::chrono_literals;

class Caching : public test::StoresTest {
  protected:
    void SetUp() override {
        StoresTest::SetUp();
        redis_ = shop::Redis::at(redisUrl());
    }

    std::string read() { return shop::cacheAside(redis_.get(), "key", 100s, load_)->value; }

    std::unique_ptr<shop::Redis> redis_;
    std::atomic<int> loads_ = 0;
    shop::Load load_ = [this] { return std::to_string(++loads_); };
};

TEST_F(Caching, AsideReadsTheSourceOnceAndEachTimeWithoutRedis) {
    EXPECT_EQ(read(), "1");
    EXPECT_EQ(read(), "1");
    redisWire.cut();
    EXPECT_EQ(read(), "2");
    EXPECT_EQ(read(), "3");
}

TEST_F(Caching, ThroughMakesTheNextReadAHitUnlessTheWriteFailed) {
    const auto write = [&](const char* value, bool stored) {
        return shop::writeThrough(redis_.get(), "key", 100s, value, [=] { return stored; });
    };
    EXPECT_TRUE(write("new", true));
    EXPECT_EQ(read(), "new");
    EXPECT_FALSE(write("unconfirmed", false));
    EXPECT_EQ(read(), "1");
    redisWire.cut();
    EXPECT_TRUE(write("missed", true));
    redisWire.mend();
    EXPECT_TRUE(becomes([&] { return read() == "1"; })) << "the old value lasts until its TTL";
}

TEST_F(Caching, BehindWritesOneSumAndLosesWhatOnlyRedisHad) {
    std::vector<int64_t> sums;
    bool sourceIsUp = false;
    shop::WriteBehind counter(redis_.get(), "key", 1h, [&](int64_t sum) {
        if (sourceIsUp) {
            sums.push_back(sum);
        }
        return sourceIsUp;
    });
    EXPECT_TRUE(counter.add() && counter.add() && counter.add());
    counter.flush();
    sourceIsUp = true;
    counter.flush();
    EXPECT_TRUE(counter.add());
    test::Servers::get().empty();
    counter.flush();
    redisWire.cut();
    EXPECT_TRUE(counter.add());
    EXPECT_EQ(sums, (std::vector<int64_t>{3, 1}));
}

TEST_F(Caching, AheadReplacesAValueBeforeItExpires) {
    shop::RefreshAhead value(redis_.get(), "key", 100s, load_);
    value.get();
    EXPECT_EQ(value.get()->value, "1");
    redis_->run({{"EXPIRE", "key", "40"}});
    EXPECT_EQ(value.get()->value, "1");
    EXPECT_TRUE(becomes([&] { return value.get()->value == "2"; }));
    EXPECT_GT(value.get()->secondsLeft, 50);
    EXPECT_EQ(loads_, 2);
}

TEST_F(Caching, ALocalCacheLoadsOncePerTtl) {
    shop::LocalCache local(1s);
    const auto start = std::chrono::steady_clock::now();
    EXPECT_EQ(local.get(load_, start), "1");
    EXPECT_EQ(local.get(load_, start + 999ms), "1");
    EXPECT_EQ(local.get(load_, start + 1s), "2");
}

TEST_F(Caching, TheShopAnswersFromRedisWithoutItsDatabase) {
    shop::Database database(databaseUrl());
    shop::Showcase showcase(database, redis_.get(), 100s);
    const shop::Request wish{
        .path = "", .query = "key=customer-1", .body = "key=customer-1&product=3"};
    EXPECT_EQ(showcase.wish(wish).body, "{\"product\":null}\n");
    EXPECT_EQ(showcase.setWish(wish).status, 200U);
    EXPECT_EQ(showcase.setWish({.path = "", .query = "", .body = "key=a&product=3"}).status, 400U);
    showcase.bestseller();
    databaseWire.cut();
    EXPECT_EQ(showcase.wish(wish).body, "{\"product\":3}\n");
    EXPECT_EQ(showcase.bestseller().body, "{\"bestseller\":\"Lamp\"}\n");
    EXPECT_EQ(showcase.addView().status, 200U);
    databaseWire.mend();
    EXPECT_TRUE(becomes([&] { return showcase.views().body == "{\"views\":1}\n"; }));
}

}  // namespace
