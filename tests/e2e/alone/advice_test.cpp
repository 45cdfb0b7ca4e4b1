// The shop is driven into a bottleneck, gets advice, follows it, and serves more. CPU limits make the
// bottlenecks, because more pods add no CPU to the machine.
#include <iostream>
#include <thread>

#include "e2e/support/visitors.h"

namespace advice_test {
namespace {

using namespace e2e;
using base::Json;

constexpr std::chrono::seconds kMeasured{20};

class Advice : public VisitedTest {
  protected:
    // The metrics API lags behind the load, so the first answers may name nothing.
    void awaitAdvice(const std::string& id, Json& step) {
        std::string answer;
        ASSERT_TRUE(eventually(120s, "the advice is " + id, [&] {
            answer = plugin({"advise", "shop", "--seconds", "15", "-o", "json"}).out;
            const auto advice = base::parseJson(answer).value_or(Json::object());
            for (const auto& one : base::arrayAt(advice, "/steps")) {
                // The local cluster's volumes share the machine's disk, however full that is.
                if (one["id"] != "DatabaseDisk") {
                    step = one;
                    break;
                }
            }
            return base::textAt(step, "/id") == id;
        })) << answer;
        std::cout << "advice: " << base::dumpJson(step) << "\n";
    }

    void follow(const std::string& id) {
        Json step;
        ASSERT_NO_FATAL_FAILURE(awaitAdvice(id, step));
        take(step);
    }

    void take(const Json& step) {
        const auto patched = kubectl(
            {"patch", "scalableapp", "shop", "--type=json", "-p", base::dumpJson(step["patch"])});
        ASSERT_TRUE(patched.ok()) << patched.err;
        ASSERT_TRUE(isSeen("shop"));
        ASSERT_TRUE(becomesReady("shop", 300s));
    }

    std::string sql(const std::string& statement) const {
        const auto done = plugin({"psql", "shop", "--as-app", "--", "-At", "-c", statement}, 120s);
        EXPECT_TRUE(done.ok()) << done.err;
        return done.out;
    }

    static double rateOf(const std::function<int64_t()>& count) {
        const auto first = count();
        const auto begin = std::chrono::steady_clock::now();
        std::this_thread::sleep_for(kMeasured);
        const auto grown = static_cast<double>(count() - first);
        return grown /
               std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    }

    double served() const {
        return rateOf([this] { return tally().ok; });
    }

    // With twelve requests in flight. At a fixed rate above its capacity the shop serves none in time.
    double readsServed() const {
        const auto pods = readyPods("shop");
        std::vector<std::string> curl{"exec",           "--", "curl",       "--silent",
                                      "--noproxy",      "*",  "--parallel", "--parallel-immediate",
                                      "--parallel-max", "12", "--max-time", "60"};
        for (size_t i = 0; i < 300; ++i) {
            curl.push_back("http://" + base::textAt(pods.at(i % pods.size()), "/status/podIP") +
                           ":8080/products");
        }
        const auto begin = std::chrono::steady_clock::now();
        const auto answers = power(curl, 200s).out;
        const std::chrono::duration<double> took = std::chrono::steady_clock::now() - begin;
        double served = 0;
        for (size_t at = 0; (at = answers.find("\"products\":", at + 1)) != std::string::npos;) {
            ++served;
        }
        return served / took.count();
    }

    static void expectGain(double before, double after) {
        std::cout << "a second: " << before << " before, " << after << " after\n";
        EXPECT_GT(after, before * 1.25);
    }
};

TEST_F(Advice, MoreWebPodsServeMore) {
    apply(appYaml("shop", "replicas: 1, resources: {limits: {cpu: 200m}}"));
    ASSERT_TRUE(becomesReady("shop"));
    ASSERT_NO_FATAL_FAILURE(sendVisitors({.path = "/burn?ms=10", .requestsPerSecond = 30}));
    const double before = served();
    ASSERT_NO_FATAL_FAILURE(follow("WebCPU"));
    // The visitors' open connections all lead to the first pod.
    ASSERT_TRUE(kubectl({"delete", "pod", "visitors"}).ok());
    ASSERT_NO_FATAL_FAILURE(sendVisitors({.path = "/burn?ms=10", .requestsPerSecond = 30}));
    expectGain(before, served());
}

TEST_F(Advice, StandbysServeMoreReads) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the local cluster, in whose network curl runs";
    }
    apply(appYaml("shop", "replicas: 4") +
          "  database: {replicas: 0, resources: {requests: {cpu: 100m}, limits: {cpu: 250m}}}\n");
    ASSERT_TRUE(becomesReady("shop", 300s));
    ASSERT_NO_FATAL_FAILURE(sendVisitors({.path = "/products", .requestsPerSecond = 40}));
    // Stands in for a large catalogue: each read now costs the server 10 to 20 ms.
    sql("alter table products enable row level security, force row level security;"
        "create policy costly on products using ((select count(*) from generate_series(1, 100000)) "
        "> 0)");
    Json step;
    ASSERT_NO_FATAL_FAILURE(awaitAdvice("DatabaseReads", step));
    ASSERT_TRUE(kubectl({"delete", "pod", "visitors"}).ok());
    readsServed();  // until the requests that were waiting are gone
    const double before = readsServed();
    ASSERT_NO_FATAL_FAILURE(take(step));
    ASSERT_TRUE(plugin({"restart", "shop", "--tier", "web"}).ok());
    ASSERT_TRUE(isSeen("shop"));
    ASSERT_TRUE(kubectl({"rollout", "status", "deployment/shop-web"}, "", 180s).ok());
    ASSERT_TRUE(becomesReady("shop"));
    readsServed();  // opens the connections
    expectGain(before, readsServed());
}

TEST_F(Advice, MoreWorkersHandleMoreOrders) {
    apply(appYaml("shop", "replicas: 1") + R"(
  database: {replicas: 0}
  queue: {replicas: 1, queues: [{name: orders}]}
  workers:
    - name: orders
      queue: orders
      args: [worker]
      env: [{name: HANDLING_MILLISECONDS, value: "200"}]
      health: {minReadySeconds: 1}
      scaling: {minReplicas: 1, maxReplicas: 1, messagesPerWorker: 300}
)");
    ASSERT_TRUE(becomesReady("shop", 300s));
    ASSERT_NO_FATAL_FAILURE(sendVisitors({.path = "/products", .requestsPerSecond = 2}));
    sql("with placed as (insert into orders (key, product, quantity, name) select 'order-' || "
        "n + 1000, 1, 1, 'test' from generate_series(1, 3000) n returning key) "
        "insert into outbox (key) select key from placed");
    const auto handled = [this] {
        return std::stoll("0" + sql("select count(handled_at) from orders"));
    };
    ASSERT_TRUE(eventually(60s, "the worker begins", [&] { return handled() > 0; }));
    const double before = rateOf(handled);
    ASSERT_NO_FATAL_FAILURE(follow("Backlog"));
    ASSERT_TRUE(eventually(120s, "more workers run",
                           [&] { return readyPods("shop", "workers").size() > 1; }));
    expectGain(before, rateOf(handled));
}

}  // namespace
}  // namespace advice_test
