// The database loses its primary while a chaos run's ledger writes to it.
#include "e2e/pooled/application.h"
#include "e2e/support/faults.h"

namespace {

using namespace e2e;

constexpr const char* kNodeLoss = R"(apiVersion: scalableapp.dev/v1alpha1
kind: ChaosExperiment
metadata: {name: primary-node}
spec:
  app: shop
  target: {tier: Database, role: Primary}
  fault: {type: NodeStop, durationSeconds: 25}
  load: {requestsPerSecond: 20, writesPerSecond: 50}
  safety: {allowSharedNodes: true}
  expectations: {failover: Required, lostWrites: 0, maxWriteOutageSeconds: 45, webErrorPercent: 50,
                 redundancyRestoredSeconds: 180}
)";

class DataChaos : public FaultTest {};

TEST_F(DataChaos, TheDatabaseFailsOverAndLosesNoWrite) {
    ASSERT_NO_FATAL_FAILURE(useSharedApplication("pooled", pooledShop()));
    const auto run = survives("database-failover");
    EXPECT_EQ(base::boolAt(run, "/status/prediction/failover"), true);
    EXPECT_GT(base::intAt(run, "/status/measurements/writes/acknowledged"), 0);
}

TEST_F(DataChaos, ThePrimarysNodeLosesPowerAndNoWriteIsLost) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the nodes of the local cluster";
    }
    ASSERT_NO_FATAL_FAILURE(useSharedApplication("pooled", pooledShop()));
    LocalChaosProcess beside("primary-node");
    const auto run = judged("primary-node", kNodeLoss, 300s).value_or(base::Json::object());
    const auto report = plugin({"chaos", "report", "primary-node-1"}).out;
    std::printf("%s\n", report.c_str());
    EXPECT_EQ(base::textAt(run, "/status/verdict"), "Resilient") << report;
    EXPECT_GT(base::intAt(run, "/status/measurements/writes/acknowledged"), 0);
    EXPECT_EQ(base::intAt(run, "/status/measurements/writes/lost"), 0);
    EXPECT_EQ(base::textAt(run, "/status/targets/0/role"), "Primary");
    EXPECT_NE(field("scalableapp", "shop", "/status/database/primary"),
              base::textAt(run, "/status/targets/0/name"));
    EXPECT_TRUE(nothingIsMarked());
}

}  // namespace
