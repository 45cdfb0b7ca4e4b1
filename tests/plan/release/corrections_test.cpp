// Edits of a candidate that keep its id, such as a migration or a port, and balancers that roll out
// during its test.
#include <gtest/gtest.h>

#include "plan/release/canary_cluster.h"
#include "plan/release/migrated.h"

namespace corrections_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;

class CanaryCorrections : public CanaryCluster {};

TEST_F(CanaryCorrections, AnAddedMigrationRunsBeforeVisitorsGetTheRelease) {
    for (const bool withdrawn : {true, false}) {
        begin();
        withdrawn ? withdraw() : test();
        cluster_.holdNewPods("migration");
        cluster_.app.migration.emplace().command = {"migrate"};
        steps();
        EXPECT_EQ(recordedStep() + share(), "Waiting");
        ASSERT_TRUE(cluster_.has("Job", plan::migrationName(cluster_.app)));
        cluster_.mendPods("migration");
        steps();
        EXPECT_EQ(recordedStep(), "Testing");
    }
}

TEST_F(CanaryCorrections, PodsOfTheTemplateBeforeItEarnNoPromotion) {
    begin();
    test();
    auto older = firstPodOf(plan::kCanaryTier);
    older["metadata"]["name"] = "older";
    older["metadata"]["deletionTimestamp"] = base::formatTime(cluster_.seen.now + 30s);
    older["metadata"]["ownerReferences"] =
        Json::array({{{"kind", "ReplicaSet"}, {"uid", "old"}, {"controller", true}}});
    cluster_.seen.children.push_back(older);
    pass(60s);
    EXPECT_EQ(recordedStep() + share(), "Starting");
    (*cluster_.find("Pod", "older"))["status"]["phase"] = "Succeeded";
    steps();
    EXPECT_EQ(recordedStep(), "Testing");
}

TEST_F(CanaryCorrections, AnAbortHoldsUntilTheIdChangesOrAPersonEndsIt) {
    for (const std::string end : {"retry", "promote", "image"}) {
        begin();
        test();
        request("abort");
        cluster_.app.jobs.at(0).schedule = "@hourly";
        cluster_.app.web.port = 9000;
        steps();
        EXPECT_EQ(recordedStep() + " " + said("reason") + " " + image(),
                  "Withdrawn Aborted shop:1");
        end == "image" ? test("shop:3") : request(end);
        EXPECT_EQ(recordedStep(), end == "promote" ? "Promoted" : "Testing");
    }
}

using CanaryDrain = CanaryCorrections;

TEST_F(CanaryDrain, ItsPodsOutlastATerminatingBalancerThatHasTheShare) {
    begin();
    test();
    auto old = firstPodOf(plan::kBalancerTier);
    old["metadata"]["name"] = "lb-old";
    old["metadata"]["deletionTimestamp"] = base::formatTime(cluster_.seen.now + 60s);
    cluster_.seen.children.push_back(old);
    request("abort");
    EXPECT_EQ(recordedStep() + share(), "Withdrawn");
    EXPECT_EQ(replicas("shop-canary"), 2);
    pass(60s);
    EXPECT_EQ(replicas("shop-canary"), 0);
}

}  // namespace
}  // namespace corrections_test
