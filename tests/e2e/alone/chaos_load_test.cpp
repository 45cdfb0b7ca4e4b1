// A load ramp against a real application. It runs alone, because it measures latency.
#include "e2e/support/faults.h"

namespace {

using namespace e2e;

class LoadChaos : public FaultTest {};

// The pod has 300 ms of CPU a second, and a request takes 10 ms. The first step needs half of that,
// and the last one almost twice as much.
TEST_F(LoadChaos, ARampFindsTheRateThatHolds) {
    apply(appYaml("shop",
                  "replicas: 1, resources: {requests: {cpu: 100m, memory: 16Mi}, "
                  "limits: {cpu: 300m, memory: 64Mi}}",
                  "{scalableapp.dev/chaos: allowed}"));
    ASSERT_TRUE(becomesReady("shop"));
    apply(
        "apiVersion: scalableapp.dev/v1alpha1\nkind: ChaosExperiment\nmetadata: {name: ramp}\n"
        "spec:\n  app: shop\n  load: {requestsPerSecond: 5, path: \"/burn?ms=10\"}\n"
        "  steadyState: {holdSeconds: 14}\n"
        "  fault: {type: LoadRamp, ramp: {stepRequestsPerSecond: 10, steps: 5, stepSeconds: 8}}\n"
        "  expectations: {minRequestsPerSecond: 15}\n");
    const auto run = finished("ramp", 180s);
    ASSERT_TRUE(run);
    const auto report = plugin({"chaos", "report", "ramp-1"}).out;
    SCOPED_TRACE(report);
    EXPECT_EQ(base::textAt(*run, "/status/verdict"), "Resilient");
    const auto& steps = base::arrayAt(*run, "/status/ramp/steps");
    ASSERT_GE(steps.size(), 2U);
    const auto outcome = base::textAt(steps.back(), "/outcome");
    EXPECT_TRUE(outcome == "Latency" || outcome == "Errors") << outcome;
    EXPECT_EQ(base::intAt(*run, "/status/ramp/heldRequestsPerSecond"),
              base::intAt(steps[steps.size() - 2], "/requestsPerSecond"));
    // Steps this short may fall between two CPU samples.
    const auto tier = base::textAt(*run, "/status/ramp/firstTier");
    EXPECT_TRUE(tier == "Web" || tier == "Unknown") << tier;
    EXPECT_NE(report.find("requests per second that held"), std::string::npos);
}

}  // namespace
