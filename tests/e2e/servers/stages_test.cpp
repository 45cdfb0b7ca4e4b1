// examples/stages as people use them: one applied over the other, with visitors all the way.
#include <fstream>
#include <iostream>
#include <iterator>

#include "e2e/support/browser.h"
#include "e2e/support/visitors.h"

namespace {

// Servers that start take the processors that the web pods want: an answer may be late here, but not fail.
const e2e::Visitors kPatient{.requestsPerSecond = 20, .timeoutMilliseconds = 15000};

using namespace e2e;

class Stages : public VisitedTest {
  protected:
    // The example as it is, but for the image, which the cluster may know by another name.
    static std::string example(const std::string& file) {
        std::ifstream in(std::string(E2E_EXAMPLES) + "/stages/" + file);
        std::string text{std::istreambuf_iterator<char>(in), {}};
        const std::string image = "image: shop:1";
        auto at = text.find(image);
        return at == std::string::npos ? ""
                                       : text.replace(at, image.size(), "image: " + shopImage());
    }

    void reach(const std::string& file, const std::string& stage) {
        auto yaml = example(file);
        ASSERT_FALSE(yaml.empty()) << file << " names no image shop:1";
        apply(yaml);
        ASSERT_TRUE(isSeen());
        ASSERT_TRUE(becomesReady("shop", 240s)) << file;
        EXPECT_EQ(field("scalableapp", "shop", "/status/stage"), stage);
    }

    std::string entry() const {
        return field("service", "shop", "/spec/selector/scalableapp.dev~1tier");
    }

    // The API server passes it on to the Service.
    std::string shop(const std::string& path) const {
        return "/api/v1/namespaces/" + ns() + "/services/shop:80/proxy" + path;
    }

    // Somebody buys something, and a pod of that name handles the order.
    void sells(const std::string& key, const std::string& handler) const {
        EXPECT_TRUE(eventually(60s, "an order is taken", [&] {
            return kubectl({"create", "--raw", shop("/orders"), "-f", "-"}, "product=3&key=" + key)
                .ok();
        }));
        EXPECT_TRUE(eventually(60s, handler + "* handles it", [&] {
            return kubectl({"get", "--raw", shop("/orders?key=" + key)})
                       .out.find("\"handledBy\" : \"" + handler) != std::string::npos;
        }));
    }
};

TEST_F(Stages, UpToTheCacheFailNobody) {
    reach("01-single-server.yaml", "SingleServer");
    reach("02-database-apart.yaml", "DatabaseApart");
    sells("first-order", "shop-web-");
    sendVisitors(kPatient);
    reach("03-load-balancer.yaml", "LoadBalancer");
    EXPECT_EQ(readyPods("shop").size(), 3U);
    expectNobodyFailed("several servers");
    reach("04-replicated-database.yaml", "ReplicatedDatabase");
    EXPECT_NE(kubectl({"get", "--raw", shop("/orders?key=first-order")}).out.find("handled"),
              std::string::npos)
        << "the data stays";
    expectNobodyFailed("standbys");
    reach("05-cache.yaml", "Cache");
    EXPECT_TRUE(eventually(60s, "products come from the cache", [&] {
        return kubectl({"get", "--raw", shop("/products")}).out.find(R"("from":"cache")") !=
               std::string::npos;
    }));
    expectNobodyFailed("a cache");
}

TEST_F(Stages, FromTheEdgesToShardsFailNobody) {
    reach("06-cdn.yaml", "CDN");
    EXPECT_EQ(entry(), "cdn");
    sendVisitors(kPatient);
    reach("07-stateless-web.yaml", "StatelessWeb");
    EXPECT_EQ(entry(), "cdn") << "the edges stay in front";
    EXPECT_EQ(field("service", "shop-origin", "/spec/selector/scalableapp.dev~1tier"),
              "loadBalancer");
    EXPECT_TRUE(exists("horizontalpodautoscaler", "shop-web"));
    expectNobodyFailed("an autoscaler and a load balancer");
    reach("08-several-zones.yaml", "MultiZone");
    EXPECT_TRUE(conditionIs("shop", "ZonesSatisfied", "True"));
    for (const char* zone : {"z1", "z2", "z3"}) {
        EXPECT_TRUE(exists("deployment", std::string("shop-web-") + zone));
        EXPECT_TRUE(exists("deployment", std::string("shop-edge-") + zone));
    }
    EXPECT_TRUE(eventually(60s, "what was outside of zones is gone", [&] {
        return gone("deployment", "shop-web") && gone("deployment", "shop-edge");
    }));
    expectNobodyFailed("several zones");
    reach("09-message-queue.yaml", "Queue");
    sells("queued-order", "shop-worker-orders-");
    expectNobodyFailed("a queue and workers");
    reach("10-logs-metrics-automation.yaml", "Queue");
    EXPECT_TRUE(eventually(60s, "a slow statement is logged", [&] {
        auto primary = field("scalableapp", "shop", "/status/database/primary");
        kubectl({"exec", primary, "--", "psql", "-c", "select pg_sleep(0.3)"});
        return kubectl({"logs", primary}).out.find("statement: select pg_sleep") !=
               std::string::npos;
    }));
    EXPECT_TRUE(kubectl({"wait", "chaosschedule/shop-daily", "--for=condition=Scheduled"}).ok());
    expectNobodyFailed("logs and a schedule");
    reach("11-sharding.yaml", "Sharded");
    const auto split = plugin({"shards", "split", "shop", "--yes"});
    ASSERT_TRUE(split.ok()) << split.out << split.err;
    sells("order-in-the-split", "shop-worker-orders-");
    EXPECT_TRUE(eventually(240s, "the shards are placed",
                           [&] { return conditionIs("shop", "ShardsPlaced", "True"); }));
    EXPECT_NE(kubectl({"get", "--raw", shop("/orders?key=queued-order")}).out.find("\"shard\" : "),
              std::string::npos);
    expectNobodyFailed("shards");
    if (havePower()) {
        EXPECT_TRUE(buysInBrowser(power({"netns", "kn1"}).out,
                                  field("service", "shop", "/spec/clusterIP")));
    }
}

}  // namespace
