// The shop's binary with all its stores, as its pods run it: one takes orders, another handles them.
#include "examples/shop_process.h"
#include "examples/stores_test.h"
#include "shop/database.h"

namespace {

using test::HttpAnswer;
using test::HttpConnection;
using test::ShopProcess;

class WholeShop : public test::StoresTest {
  protected:
    std::vector<std::string> environment() const {
        return {"DATABASE_URL=" + databaseUrl(), "CACHE_URL=" + redisUrl(),
                "SESSION_URL=" + redisUrl(), "QUEUE_URL=" + queueUrl()};
    }

    static HttpAnswer get(const ShopProcess& shop, const std::string& target) {
        HttpConnection connection(shop.port());
        connection.get(target);
        return connection.answer();
    }

    static HttpAnswer order(const ShopProcess& shop, const std::string& form) {
        HttpConnection connection(shop.port());
        connection.post("/orders", form);
        return connection.answer();
    }

    static bool has(const ShopProcess& shop, const std::string& target, const std::string& text) {
        return get(shop, target).body.find(text) != std::string::npos;
    }
};

TEST_F(WholeShop, AnOrderGoesFromAWebPodThroughTheQueueToAWorker) {
    ShopProcess web({}, environment());
    ShopProcess worker({"worker"}, environment());
    EXPECT_EQ(order(web, "product=3&quantity=2&key=0123456789&name=a+%26+b").status, 201);
    EXPECT_TRUE(becomes([&] { return has(web, "/orders?key=0123456789", "\"handled\""); }));
    EXPECT_TRUE(has(web, "/orders?key=0123456789", "a & b"));
    EXPECT_EQ(worker.stop(), 0);
    EXPECT_EQ(web.stop(), 0);
}

TEST_F(WholeShop, WhatAKilledWorkerHadInHandIsHandledByAnother) {
    ShopProcess web({}, environment());
    ShopProcess first({"worker", "--handling-milliseconds", "60000"}, environment());
    ASSERT_EQ(order(web, "product=1&key=0123456789").status, 201);
    ASSERT_TRUE(becomes([&] { return has(web, "/orders?key=0123456789", "\"queued\""); }));
    first.kill9();
    ShopProcess second({"worker"}, environment());
    EXPECT_TRUE(becomes([&] { return has(web, "/orders?key=0123456789", "\"handled\""); }));
}

TEST_F(WholeShop, LostStoresCostAClearAnswerAndNothingElse) {
    ShopProcess web({}, environment());
    databaseWire.cut();
    redisWire.cut();
    queueWire.cut();
    for (const auto& answer : {get(web, "/products"), order(web, "product=1&key=0123456789"),
                               get(web, "/orders?key=0123456789")}) {
        EXPECT_EQ(answer.status, 503);
        EXPECT_NE(answer.body.find("The database does not answer"), std::string::npos);
    }
    const auto visit = get(web, "/visit");
    EXPECT_EQ(visit.status, 200);
    EXPECT_NE(visit.body.find("\"visit\":null"), std::string::npos) << visit.body;
    EXPECT_EQ(get(web, "/healthz").status, 200);
    databaseWire.mend();
    redisWire.mend();
    queueWire.mend();
    EXPECT_TRUE(becomes([&] { return order(web, "product=1&key=0123456789").status == 201; }));
    EXPECT_TRUE(becomes([&] { return has(web, "/orders?key=0123456789", "\"queued\""); }));
}

TEST_F(WholeShop, ProductsAreFoundByAnyDetail) {
    ShopProcess web({}, environment());
    EXPECT_EQ(get(web, "/details?name=seat&value=45+cm").body,
              R"({"details":{"2": {"seat": "45 cm", "material": "oak"}}})"
              "\n");
    EXPECT_EQ(get(web, "/details?name=seat&value=%22%7D%27").body, "{\"details\":{}}\n");
    EXPECT_TRUE(has(web, "/details", "paperback"));
    for (const std::string query : {"name=seat", "value=oak", "name=a&value=%ff", "name=%zz"}) {
        EXPECT_EQ(get(web, "/details?" + query).status, 400) << query;
    }
}

TEST_F(WholeShop, ALargeCatalogueIsSearchedThroughTheIndex) {
    shop::Database database(databaseUrl());
    ASSERT_TRUE(
        database
            .run("INSERT INTO products SELECT n, 'Screw', 10 FROM generate_series(5, 5000) n;"
                 "INSERT INTO product_details SELECT n, jsonb_build_object('length', n || "
                 "' mm') FROM generate_series(5, 5000) n")
            .done());
    ASSERT_TRUE(database.run("VACUUM ANALYZE product_details").done());
    ShopProcess web({}, environment());
    EXPECT_TRUE(has(web, "/details?name=length&value=4711+mm", "\"4711\":"));
    web.stop();  // a session reports its statistics at the latest when it ends
    EXPECT_TRUE(becomes([&] {
        return !database
                    .run(
                        "SELECT FROM pg_stat_user_indexes "
                        "WHERE indexrelname = 'product_details_index' AND idx_scan = 1")
                    .values.empty();
    }));
}

TEST_F(WholeShop, TheDatabaseOfAnEarlierShopGetsTheDetails) {
    shop::Database database(databaseUrl());
    ShopProcess web({}, environment());
    ASSERT_EQ(order(web, "product=3&key=0123456789").status, 201);
    ASSERT_TRUE(database.run("DROP TABLE product_details, pictures").done());
    EXPECT_TRUE(has(web, "/details", "stoneware")) << "at first use";
    ASSERT_TRUE(database.run("DROP TABLE product_details, pictures").done());
    ASSERT_EQ(test::runShop({"migrate"}, environment()).exitCode, 0);
    EXPECT_EQ(shop::Postgres(databaseUrl()).run("SELECT FROM product_details").values.size(), 4U)
        << "by the migration";
    EXPECT_EQ(get(web, "/orders?key=0123456789").status, 200);
}

TEST_F(WholeShop, WithoutABucketThereAreNoPictures) {
    ShopProcess web({}, environment());
    EXPECT_EQ(get(web, "/pictures").status, 404);
    EXPECT_FALSE(has(web, "/visit", "pictures"));
    auto partial = environment();
    EXPECT_EQ(test::runShop({"thumbnails"}, partial).exitCode, 2);
    partial.emplace_back("BUCKET_ENDPOINT=http://127.0.0.1:1");
    EXPECT_EQ(test::runShop({}, partial).err, "shop: BUCKET_ENDPOINT needs BUCKET_NAME: set it\n");
}

TEST_F(WholeShop, WhatIsNoOrderIsRefused) {
    ShopProcess web({}, environment());
    for (const char* form :
         {"product=x", "product=99", "product=1&quantity=0", "product=1&quantity=101",
          "product=1&key=short", "product=1&key=a+b+c+d+", "product=1&name=%zz",
          "product=1&name=%ff", "product=1&name=a%00b"}) {
        EXPECT_EQ(order(web, form).status, 400) << form;
    }
    EXPECT_EQ(order(web, "product=1&name=" + std::string(101, 'a')).status, 400);
    EXPECT_EQ(get(web, "/orders?key=0123456789").status, 404);
}

}  // namespace
