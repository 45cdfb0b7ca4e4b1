// The examples of Freeze, CacheFlush and External, against real servers and nodes.
#include "e2e/support/faults.h"

namespace {

using namespace e2e;

class GrayChaos : public FaultTest {
  protected:
    void start(const std::string& tiers) {
        apply(appYaml("shop", "replicas: 3", "{scalableapp.dev/chaos: allowed}") + tiers);
        ASSERT_TRUE(becomesReady("shop", 240s));
    }
};

TEST_F(GrayChaos, FrozenCommitsFailOverAndLoseNoWrite) {
    ASSERT_NO_FATAL_FAILURE(start("  database: {}\n"));
    ASSERT_TRUE(eventually(120s, "all members are ready",
                           [&] { return readyPods("shop", "database").size() == 3; }));
    const auto run = survives("frozen-commits");
    EXPECT_GT(base::intAt(run, "/status/measurements/writes/failed"), 0);
    EXPECT_EQ(base::intAt(run, "/status/measurements/writes/lost"), 0);
}

TEST_F(GrayChaos, TheCacheIsFlushedAndSlowed) {
    ASSERT_NO_FATAL_FAILURE(start("  database: {replicas: 0}\n  cache: {memoryMiB: 64}\n"));
    survives("cache-flush");
    EXPECT_GT(base::intAt(survives("slow-cache"), "/status/measurements/during/p99Microseconds"),
              50'000);
}

TEST_F(GrayChaos, AZoneThatIsSwitchedOffFromOutsideIsMeasured) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the nodes of the local cluster";
    }
    ASSERT_NO_FATAL_FAILURE(start("  zones: [{name: z1}, {name: z2}, {name: z3}]\n"));
    const LocalChaosProcess beside("external");  // the one in the cluster may run in that zone
    apply(faulty("zone", "type: External, durationSeconds: 60", "zone: z2", 40));
    const auto phaseIs = [&](const char* phase) {
        return field("chaosrun", "zone-1", "/status/phase") == phase;
    };
    ASSERT_TRUE(
        eventually(120s, "the run waits for the fault", [&] { return phaseIs("Observing"); }));
    EXPECT_TRUE(power({"zone", "off", "z2"}).ok());
    EXPECT_TRUE(eventually(90s, "the run sees the pods of the zone fail", [&] {
        return !field("chaosrun", "zone-1", "/status/detectedAt").empty();
    }));
    ASSERT_TRUE(power({"zone", "on", "z2"}).ok());
    const auto run = finished("zone", 300s).value_or(base::Json::object());
    EXPECT_EQ(base::textAt(run, "/status/verdict"), "Resilient")
        << plugin({"chaos", "report", "zone-1"}).out;
    EXPECT_LT(base::intAt(run, "/status/readyLowest"), 3);
}

}  // namespace
