// A worker with a route, under traffic. The shop has /counts only with ALLOW_TROUBLE, so a request
// that reaches a web pod instead of the worker fails with 404.
#include <gmock/gmock.h>

#include "e2e/support/visitors.h"

namespace {

using namespace e2e;

class HttpWorker : public VisitedTest {
  protected:
    static std::string shopWithWorker(const std::string& name, int port) {
        const auto number = std::to_string(port);
        return appYaml("shop", "replicas: 1", "{scalableapp.dev/chaos: allowed}") +
               "  workers:\n  - name: " + name +
               "\n    replicas: 2\n    bindings: None\n    health: {minReadySeconds: 0}\n"
               "    http: {path: /counts, healthPath: /counts, port: " +
               number + "}\n    env: [{name: ALLOW_TROUBLE, value: 'true'}, {name: PORT, value: '" +
               number + "'}]\n";
    }

    void deploy(const std::string& name, int port) {
        apply(shopWithWorker(name, port));
        ASSERT_TRUE(isSeen());
        ASSERT_TRUE(becomesReady("shop", 180s));
    }
};

TEST_F(HttpWorker, ARolloutWithANewPortFailsNobody) {
    ASSERT_NO_FATAL_FAILURE(deploy("stats", 4000));
    sendVisitors({.path = "/counts"});
    ASSERT_NO_FATAL_FAILURE(deploy("stats", 4001));
    expectNobodyFailed("rollout of the worker");
}

TEST_F(HttpWorker, IsRenamedRolledBackAndKilledAndNobodyFails) {
    ASSERT_NO_FATAL_FAILURE(deploy("stats", 4000));
    sendVisitors({.path = "/counts", .requestsPerSecond = 100});
    ASSERT_NO_FATAL_FAILURE(deploy("counts", 4001));
    ASSERT_TRUE(eventually(120s, "the old worker is removed",
                           [&] { return gone("deployment", "shop-worker-stats"); }));
    expectNobodyFailed("worker renamed");
    const auto back = plugin({"release", "rollback", "shop"}, 240s);
    ASSERT_TRUE(back.ok()) << back.out << back.err;
    ASSERT_TRUE(eventually(120s, "the newer worker is removed",
                           [&] { return gone("deployment", "shop-worker-counts"); }));
    expectNobodyFailed("rollback");
    const auto suite = plugin({"chaos", "suite", "shop", "--only", "worker-stats-pod"}, 300s);
    EXPECT_TRUE(suite.ok()) << suite.out << suite.err;
    EXPECT_THAT(suite.out, testing::HasSubstr("Resilient"));
}

}  // namespace
