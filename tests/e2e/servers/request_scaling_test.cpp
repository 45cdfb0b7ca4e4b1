// Web pods follow the requests in flight, unless the database is why they pile up.
#include <gmock/gmock.h>

#include <future>
#include <iostream>
#include <set>

#include "e2e/support/visitors.h"

namespace request_scaling_test {
namespace {

using namespace e2e;
using testing::HasSubstr;

class RequestScaling : public VisitedTest {
  protected:
    int64_t number(const std::string& kind, const std::string& name, const char* pointer) const {
        return base::intAt(get(kind, name).value_or(base::Json()), pointer).value_or(-1);
    }
    int64_t minimum() const { return number("hpa", "shop-web", "/spec/minReplicas"); }
    int64_t pods() const { return number("deployment", "shop-web", "/spec/replicas"); }
    std::string status(const std::string& pointer) const {
        return field("scalableapp", "shop", "/status" + pointer);
    }

    RunResult sql(const std::string& command) const {
        return kubectl({"exec", status("/database/primary"), "-c", "postgres", "--", "psql", "-d",
                        "app", "-Atc", command},
                       "", 150s);
    }

    // Tells each ready pod once.
    void delayRequests(int milliseconds) {
        const auto query = "/trouble?errors=0&delay=" + std::to_string(milliseconds);
        for (const auto& pod : readyPods("shop")) {
            const auto path = "/api/v1/namespaces/" + ns() + "/pods/" +
                              base::textAt(pod, "/metadata/name") + ":8080/proxy" + query;
            if (!told_.contains(path)) {
                const auto done = cluster({"create", "--raw", path, "-f", "-"}, "{}");
                EXPECT_TRUE(done.ok()) << done.err;
                told_.insert(path);
            }
        }
    }

    void lockedTableAddsNoPod() {
        auto lock = std::async(std::launch::async, [&] {
            return sql("BEGIN; LOCK TABLE products; SELECT pg_sleep(120)");
        });
        EXPECT_TRUE(eventually(45s, "scaling is held",
                               [&] { return conditionIs("shop", "ScalingHeld", "True"); }));
        EXPECT_EQ(status("/web/scaling/held/tier"), "database");
        const auto advised = plugin({"advise", "shop", "--seconds", "5"}, 90s);
        EXPECT_THAT(advised.out,
                    HasSubstr("blocked by: BEGIN; LOCK TABLE products; SELECT pg_sleep(?)"))
            << advised.err;
        EXPECT_EQ(minimum(), 2);
        std::cout << "SCENE locked table: " << status("/web/scaling/held/message") << "\n";
        sql("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
        lock.wait();
        EXPECT_TRUE(eventually(60s, "the hold is over",
                               [&] { return !conditionIs("shop", "ScalingHeld", "True"); }));
        EXPECT_EQ(pods(), 2) << "the requests that had piled up added pods";
    }

  private:
    std::set<std::string> told_;
};

// 50 requests a second of 200 ms each are 10 in flight, which need four pods.
TEST_F(RequestScaling, PodsFollowSlowRequestsButNotALockedTable) {
    apply(
        appYaml("shop",
                "env: [{name: ALLOW_TROUBLE, value: 'true'}], resources: {requests: {cpu: 200m}}, "
                "autoscaling: {minReplicas: 2, maxReplicas: 4, targetCPUUtilizationPercent: 100, "
                "targetConcurrentRequests: 3, scaleDownStabilizationSeconds: 10}") +
        "  database: {replicas: 0, pooler: {mode: Transaction, replicas: 1, poolSize: 4}}\n");
    ASSERT_TRUE(becomesReady("shop", 300s));
    ASSERT_NO_FATAL_FAILURE(
        sendVisitors({.path = "/products", .requestsPerSecond = 50, .timeoutMilliseconds = 10000}));
    ASSERT_TRUE(eventually(60s, "the floor is that of the spec",
                           [&] { return minimum() == 2 && pods() == 2; }));

    lockedTableAddsNoPod();

    const auto began = std::chrono::steady_clock::now();
    ASSERT_TRUE(eventually(90s, "four pods serve", [&] {
        delayRequests(200);
        return minimum() == 4 && readyPods("shop").size() == 4;
    })) << base::dumpJson(get("scalableapp", "shop").value_or(base::Json())["status"]["web"]);
    std::cout << "SCENE slow requests: four pods after "
              << (std::chrono::steady_clock::now() - began) / 1s << " s\n";
    EXPECT_EQ(status("/effective/web/minReplicasFrom"), "Requests");

    delayRequests(0);
    EXPECT_TRUE(eventually(60s, "the floor falls", [&] { return minimum() == 2; }));
    EXPECT_TRUE(eventually(120s, "the pods follow", [&] { return pods() == 2; }));
}

}  // namespace
}  // namespace request_scaling_test
