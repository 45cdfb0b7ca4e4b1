// Freeze with a real kubelet, under the chart's RBAC and admission policy.
#include "e2e/support/faults.h"

namespace {

class Freeze : public e2e::FaultTest {};

// Only the image names the shop's user, and the shop is PID 1.
TEST_F(Freeze, AWebPodHangsUntilTheRunIsAborted) {
    using namespace std::chrono_literals;
    apply(appYaml("shop", "replicas: 2", "{scalableapp.dev/chaos: allowed}"));
    ASSERT_TRUE(becomesReady("shop"));
    apply(faulty("hang", "type: Freeze, durationSeconds: 200", "tier: Web") +
          "  steadyState: {holdSeconds: 2}\n");
    const auto status = [&](const std::string& pointer) {
        return field("chaosrun", "hang-1", "/status/" + pointer);
    };
    ASSERT_TRUE(e2e::eventually(150s, "the injection has ended", [&] {
        const auto phase = status("phase");
        return phase == "Observing" || phase == "Done";
    }));
    if (status("aborted").find("does not allow ptrace") != std::string::npos) {
        GTEST_SKIP() << status("aborted");
    }
    ASSERT_EQ(status("phase"), "Observing") << status("reasons/0");
    EXPECT_TRUE(e2e::eventually(60s, "the pod fails its readiness probe",
                                [&] { return readyPods("shop").size() == 1; }));

    ASSERT_TRUE(kubectl({"annotate", "chaosrun", "hang-1", "scalableapp.dev/abort=test"}).ok());
    ASSERT_TRUE(finished("hang", 120s));
    EXPECT_EQ(status("reason"), "Aborted");
    EXPECT_EQ(status("effects/0/state"), "Reverted");
    EXPECT_TRUE(
        e2e::eventually(60s, "both pods are ready", [&] { return readyPods("shop").size() == 2; }));
    EXPECT_TRUE(exists("pod", status("targets/0/name"))) << "it was thawed, not deleted";
}

}  // namespace
