// The chart's PodMonitor, dashboard and alerts, with a real Prometheus (support/monitoring.py).
#include <gtest/gtest.h>

#include "e2e/support/cluster.h"

namespace monitoring_test {
namespace {

using namespace e2e;

constexpr const char* kWeb = R"(replicas: 1, ports: [{name: metrics, port: 9090}],
    env: [{name: METRICS_PORT, value: "9090"}, {name: ALLOW_TROUBLE, value: "true"}])";
constexpr const char* kTiers = R"(
  loadBalancer: {algorithm: RoundRobin}
  cdn: {paths: [{match: "/static/*", ttlSeconds: 60}]}
  cache: {highlyAvailable: false, purpose: CacheAndSession}
  queue: {replicas: 1, queues: [{name: orders}]}
  workers: [{name: orders, queue: orders, args: [worker], replicas: 1, health: {minReadySeconds: 1}}]
)";
constexpr const char* kMonitoring = R"({"exporters": true, "requestLogs": true})";

class Monitoring : public ClusterTest {
  protected:
    void SetUp() override {
        ClusterTest::SetUp();
        if (!havePower()) {
            GTEST_SKIP() << "needs the local cluster, in whose network Prometheus runs";
        }
    }

    void check(const std::string& what) const {
        // Debian's PyYAML belongs to Debian's Python.
        const auto checked = power({"exec", "--", "/usr/bin/python3", "-B",
                                    E2E_EXAMPLES "/../tests/e2e/support/monitoring.py", what, ns(),
                                    E2E_PLUGIN_FOLDER "/kubectl-scalableapp"},
                                   700s);
        EXPECT_TRUE(checked.ok()) << checked.err;
        std::cout << checked.out;
    }
};

TEST_F(Monitoring, EveryPanelHasDataAndARequestIsFoundFromEdgeToWorker) {
    apply(appYaml("shop", kWeb) + kTiers + "  database: {replicas: 0, pooler: {replicas: 1}}\n" +
          "  monitoring: " + kMonitoring + "\n");
    ASSERT_TRUE(becomesReady("shop", 300s));
    check("panels");
}

TEST_F(Monitoring, AddedLaterIsSilentInARolloutAndAlertsOnThreeFaults) {
    apply(appYaml("shop", kWeb) + kTiers + "  database: {replicas: 1, pooler: {replicas: 1}}\n");
    ASSERT_TRUE(becomesReady("shop", 300s));
    ASSERT_NO_FATAL_FAILURE(becomes(std::string(R"({"spec":{"monitoring":)") + kMonitoring + "}}"));
    check("alerts");
}

}  // namespace
}  // namespace monitoring_test
