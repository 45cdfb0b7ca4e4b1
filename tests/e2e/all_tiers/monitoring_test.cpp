// The chart's PodMonitor, dashboard and alerts, with a real Prometheus (support/monitoring.py).
#include <gtest/gtest.h>

#include "e2e/all_tiers/application.h"

namespace monitoring_test {
namespace {

using namespace e2e;

class Monitoring : public AllTiersTest {
  protected:
    void SetUp() override {
        AllTiersTest::SetUp();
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
    ASSERT_NO_FATAL_FAILURE(useSharedShop());
    check("panels");
}

TEST_F(Monitoring, AddedLaterIsSilentInARolloutAndAlertsOnThreeFaults) {
    apply(unmonitored());
    ASSERT_TRUE(becomesReady("shop", 300s));
    ASSERT_NO_FATAL_FAILURE(becomes(std::string(R"({"spec":{"monitoring":)") + kMonitoring + "}}"));
    check("alerts");
}

}  // namespace
}  // namespace monitoring_test
