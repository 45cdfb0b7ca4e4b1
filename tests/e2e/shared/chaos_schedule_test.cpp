// A dry run measures nothing, so this test can wait for its cron minute beside any other test.
#include <algorithm>

#include "e2e/support/cluster.h"

namespace chaos_schedule_test {
namespace {

using namespace e2e;

class ScheduledChaos : public ClusterTest {};

// The schedule starts no run if the operator's image lacks the time zones.
TEST_F(ScheduledChaos, StartsARunInItsTimeZone) {
    apply(appYaml("shop", "replicas: 3", "{scalableapp.dev/chaos: allowed}"));
    ASSERT_TRUE(becomesReady("shop"));
    apply(R"(apiVersion: scalableapp.dev/v1alpha1
kind: ChaosSchedule
metadata: {name: each}
spec:
  schedule: '* * * * *'
  timeZone: Asia/Tokyo
  experiment:
    app: shop
    fault: {type: PodKill}
    load: {requestsPerSecond: 50}
    expectations: {webErrorPercent: 1}
    safety: {dryRun: true}
)");
    const auto hasRun = [&] {
        return std::ranges::any_of(list("chaosruns"), [](const base::Json& one) {
            return base::textAt(one, "/status/reason") == "DryRun";
        });
    };
    EXPECT_TRUE(eventually(200s, "a scheduled run has ended", hasRun))
        << field("chaosschedule", "each", "/status");
}

}  // namespace
}  // namespace chaos_schedule_test
