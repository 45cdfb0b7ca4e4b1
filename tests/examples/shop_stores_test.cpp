// The parts of the shop that need a store, against real servers.
#include <algorithm>
#include <deque>
#include <thread>

#include "examples/stores_test.h"
#include "shop/catalogue.h"
#include "shop/orders.h"
#include "shop/outbox.h"
#include "shop/visits.h"

namespace {

using shop::Orders;

class ShopStores : public test::StoresTest {
  protected:
    static std::string sold(shop::Database& database) {
        const auto rows = database.run("SELECT sum(sold) FROM products");
        return rows.done() ? rows.values[0][0] : rows.state;
    }

    static bool isIn(Orders& orders, const std::string& key, const std::string& state) {
        return orders.state(key).json.find("\"" + state + "\"") != std::string::npos;
    }
};

TEST_F(ShopStores, PodsThatBeginTogetherMakeTheTablesOnce) {
    std::deque<shop::Rows> found(8);
    {
        std::vector<std::jthread> pods;
        for (shop::Rows& rows : found) {
            pods.emplace_back([this, &rows] {
                rows = shop::Database(databaseUrl()).run("SELECT count(*) FROM products");
            });
        }
    }
    for (const shop::Rows& rows : found) {
        ASSERT_TRUE(rows.done()) << rows.state;
        EXPECT_EQ(rows.values[0][0], "4");
    }
}

TEST_F(ShopStores, AStatementGoesOnAfterItsConnectionBroke) {
    shop::Database database(databaseUrl());
    ASSERT_TRUE(database.run("SELECT 1").done());
    databaseWire.cut();
    EXPECT_TRUE(database.run("SELECT 1").lost());
    databaseWire.mend();
    EXPECT_TRUE(becomes([&] { return database.run("SELECT 1").done(); }));
    // A failover that is over before anybody asks: nobody notices.
    databaseWire.cut();
    databaseWire.mend();
    EXPECT_TRUE(database.run("SELECT 1").done());
}

TEST_F(ShopStores, ProductsComeFromTheCacheOnceTheyWereRead) {
    shop::Database database(databaseUrl());
    const auto redis = shop::Redis::at(redisUrl());
    const shop::Catalogue catalogue(
        {.cache = redis.get(), .keep = std::chrono::seconds(100), .database = &database});
    const auto first = catalogue.page();
    ASSERT_TRUE(first);
    EXPECT_EQ(first->from, "primary");
    database.run("UPDATE products SET cents = 1");
    const auto second = catalogue.page();
    ASSERT_TRUE(second);
    EXPECT_EQ(second->from, "cache");
    EXPECT_EQ(second->products, first->products);
    EXPECT_GT(second->freshAfter, 0);
    EXPECT_LE(second->freshAfter, 100);
}

TEST_F(ShopStores, ProductsComeFromWhicheverStoreIsLeft) {
    shop::Database database(databaseUrl());
    const auto redis = shop::Redis::at(redisUrl());
    const shop::Catalogue catalogue({.cache = redis.get(), .database = &database});
    redisWire.cut();
    EXPECT_EQ(catalogue.page()->from, "primary");
    redisWire.mend();
    ASSERT_TRUE(becomes([&] { return catalogue.page()->from == "cache"; }));
    databaseWire.cut();
    EXPECT_EQ(catalogue.page()->from, "cache");
    redisWire.cut();
    EXPECT_FALSE(catalogue.page());
}

TEST_F(ShopStores, AReplicaThatIsLostLeavesReadingToThePrimary) {
    test::Wire replicaWire(test::Servers::get().databasePort());
    replicaWire.cut();
    shop::Database database(databaseUrl());
    shop::Database replica(test::databaseUrl("postgres", replicaWire.port()));
    const shop::Catalogue catalogue({.database = &database, .replica = &replica});
    ASSERT_TRUE(catalogue.page());
    EXPECT_EQ(catalogue.page()->from, "primary");
}

TEST_F(ShopStores, TheOutboxOfAnEarlierVersionGetsTheRequestId) {
    shop::Database database(databaseUrl());
    Orders orders(database, "pod-1");
    ASSERT_TRUE(database.run("ALTER TABLE outbox DROP COLUMN request").done());
    int64_t revenue = 0;
    const shop::Order order{
        .key = "0123456789", .product = 2, .quantity = 3, .name = "", .request = "request-1"};
    for (int i = 0; i < 2; ++i) {
        EXPECT_EQ(orders.place(order, [&](int64_t cents) { revenue += cents; }),
                  Orders::Outcome::Done);
    }
    EXPECT_EQ(revenue, 3 * 7900) << "a repeated order counts once";
    EXPECT_EQ(orders.take(), (std::vector<shop::Pending>{{"0123456789", "request-1"}}));
}

TEST_F(ShopStores, AnOrderIsWrittenOnceWithWhateverTextIsInIt) {
    shop::Database database(databaseUrl());
    Orders orders(database, "pod-1");
    const std::string hostile = "x'); DROP TABLE orders; --<script>\\";
    const shop::Order order{.key = "0123456789", .product = 2, .quantity = 3, .name = hostile};
    EXPECT_EQ(orders.place(order), Orders::Outcome::Done);
    EXPECT_EQ(orders.place(order), Orders::Outcome::Done);
    const auto rows = database.run("SELECT name, quantity FROM orders");
    ASSERT_EQ(rows.values.size(), 1U) << rows.state;
    EXPECT_EQ(rows.values[0], (std::vector<std::string>{hostile, "3"}));
    EXPECT_EQ(orders.take(), std::vector<shop::Pending>{{.key = "0123456789"}});
    EXPECT_EQ(orders.place({.key = "9876543210", .product = 99, .name = ""}),
              Orders::Outcome::NoSuchProduct);
    EXPECT_EQ(orders.place({.key = "9876543210", .product = 1, .name = "\xff"}),
              Orders::Outcome::BadText);
    EXPECT_EQ(orders.state("9876543210").outcome, Orders::Outcome::NoSuchOrder);
}

TEST_F(ShopStores, AnOrderIsHandledOnceHoweverManyTryAtOnce) {
    shop::Database database(databaseUrl());
    Orders orders(database, "pod-1");
    ASSERT_EQ(orders.place({.key = "0123456789", .product = 2, .quantity = 3, .name = ""}),
              Orders::Outcome::Done);
    std::deque<Orders::Outcome> outcomes(8, Orders::Outcome::Lost);
    {
        std::vector<std::jthread> workers;
        for (auto& outcome : outcomes) {
            workers.emplace_back([&] { outcome = orders.handle("0123456789"); });
        }
    }
    EXPECT_EQ(std::count(outcomes.begin(), outcomes.end(), Orders::Outcome::Done), 8);
    EXPECT_EQ(sold(database), "3");
    EXPECT_EQ(orders.handle("9876543210"), Orders::Outcome::NoSuchOrder);
}

TEST_F(ShopStores, WithoutAQueueOrdersAreHandledWhereTheyWereTaken) {
    shop::Database database(databaseUrl());
    Orders orders(database, "pod-1");
    ASSERT_EQ(orders.place({.key = "0123456789", .product = 1, .name = ""}), Orders::Outcome::Done);
    EXPECT_TRUE(isIn(orders, "0123456789", "written"));
    const shop::Outbox outbox(orders, {});
    EXPECT_TRUE(becomes([&] { return isIn(orders, "0123456789", "handled"); }));
    EXPECT_TRUE(isIn(orders, "0123456789", "pod-1"));
}

TEST_F(ShopStores, AnOrderWaitsInTheDatabaseUntilTheQueueHasConfirmedIt) {
    shop::Database database(databaseUrl());
    Orders orders(database, "pod-1");
    queueWire.cut();
    shop::Outbox outbox(orders, {.queue = queueUrl()});
    ASSERT_EQ(orders.place({.key = "0123456789", .product = 1, .name = ""}), Orders::Outcome::Done);
    outbox.wake();
    // Taken, and not passed on: nobody else gets it now.
    ASSERT_TRUE(becomes([&] {
        return database.run("SELECT FROM outbox WHERE free_at > now()").values.size() == 1;
    }));
    EXPECT_TRUE(isIn(orders, "0123456789", "written"));
    queueWire.mend();
    EXPECT_TRUE(becomes([&] { return isIn(orders, "0123456789", "queued"); }));
    const auto queue = shop::Queue::toConsume(queueUrl(), shop::kOrderQueue);
    ASSERT_TRUE(queue);
    const auto message = queue->next(std::chrono::seconds(30));
    ASSERT_TRUE(message);
    EXPECT_EQ(message->text, "0123456789");
}

TEST_F(ShopStores, AMessageThatNoQueueTakesIsNotConfirmed) {
    const std::stop_source stop;
    const auto publisher = shop::Queue::toPublish(queueUrl(), shop::kOrderQueue);
    ASSERT_TRUE(publisher);
    EXPECT_TRUE(publisher->publish("0123456789", stop.get_token()));
    test::Servers::get().removeQueue();
    EXPECT_FALSE(publisher->publish("0123456789", stop.get_token()));
    EXPECT_TRUE(publisher->lost());
    EXPECT_EQ(shop::Queue::toPublish(queueUrl(), shop::kOrderQueue), nullptr);
}

TEST_F(ShopStores, AMessageThatWasNotFinishedComesAgain) {
    const std::stop_source stop;
    auto publisher = shop::Queue::toPublish(queueUrl(), shop::kOrderQueue);
    ASSERT_TRUE(publisher);
    ASSERT_TRUE(publisher->publish("0123456789", stop.get_token()));
    auto first = shop::Queue::toConsume(queueUrl(), shop::kOrderQueue);
    ASSERT_TRUE(first && first->next(std::chrono::seconds(30)));
    first = nullptr;
    const auto second = shop::Queue::toConsume(queueUrl(), shop::kOrderQueue);
    ASSERT_TRUE(second);
    const auto again = second->next(std::chrono::seconds(30));
    ASSERT_TRUE(again);
    EXPECT_EQ(again->text, "0123456789");
    second->finish(*again);
    EXPECT_FALSE(second->next(std::chrono::milliseconds(300)));
    EXPECT_FALSE(second->lost());
}

TEST_F(ShopStores, AVisitorIsKnownToEveryPod) {
    const auto redis = shop::Redis::at(redisUrl());
    shop::Visits visits(*redis);
    const auto first = visits.enter("", "pod-1");
    ASSERT_TRUE(first);
    visits.remember(first->session, "0123456789");
    const auto second = visits.enter(first->session, "pod-2");
    ASSERT_TRUE(second);
    EXPECT_EQ(second->session, first->session);
    EXPECT_EQ(second->count, 2);
    EXPECT_EQ(second->pods, (std::vector<std::string>{"pod-1", "pod-2"}));
    EXPECT_EQ(second->orders, std::vector<std::string>{"0123456789"});
    EXPECT_NE(visits.enter("a-name-that-somebody-made-up", "pod-1")->session,
              "a-name-that-somebody-made-up");
    redisWire.cut();
    EXPECT_FALSE(visits.enter(first->session, "pod-1"));
}

}  // namespace
