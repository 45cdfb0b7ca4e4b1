// The test of a release from its first plan to its last, in a simulated cluster.
#include <gmock/gmock.h>

#include "plan/common/names.h"
#include "plan/objects.h"
#include "plan/release/canary_cluster.h"
#include "plan/release/migrated.h"

namespace steps_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using base::Json;
using base::textAt;
using testing::AllOf;
using testing::Contains;
using testing::HasSubstr;

class CanarySteps : public CanaryCluster {};

TEST_F(CanarySteps, VisitorsComeOnlyAfterTheWarmUp) {
    begin(R"({"image":"shop:1","replicas":6,"canary":{},"warmUpSeconds":40})");
    release("shop:2");
    steps();
    pass(30s);
    EXPECT_EQ(recordedStep() + share(), "Starting");
    EXPECT_THAT(condition(cluster_.last, "Ready")->message, HasSubstr("`web.warmUpSeconds`"));
    EXPECT_LE(cluster_.last.requeueAfter.value(), 11s);
    pass(10s);
    EXPECT_EQ(recordedStep(), "Testing");
}

TEST_F(CanarySteps, AGoodReleaseIsPromotedAndItsPodsGoLast) {
    begin();
    EXPECT_EQ(recordedStep(), "Idle") << "the first release is not tested";
    release("shop:2");
    step();
    EXPECT_EQ(recordedStep() + share(), "Starting");
    EXPECT_NE(reason(), "Ready");
    steps();
    EXPECT_EQ(reason(), "TestingRelease");
    EXPECT_EQ(replicas("shop-canary"), 2);
    EXPECT_EQ(image("shop-canary"), "shop:2");
    EXPECT_THAT(share(), HasSubstr(":25:1000:"));
    new_ = {.visitors = 60, .failed = 1};
    old_ = {.visitors = 180, .failed = 2};
    pass(20s);
    EXPECT_EQ(images(), "shop:1 shop:1 shop:1");
    cluster_.pass(10s);
    step();
    EXPECT_EQ(recordedStep(), "Promoting");
    EXPECT_EQ(images(), "shop:1 shop:1 shop:1") << "the step is recorded first";
    step();
    step();
    EXPECT_EQ(images(), "shop:2 shop:2 shop:2");
    EXPECT_EQ(replicas("shop-canary"), 2);
    EXPECT_NE(share(), "");
    steps();
    EXPECT_EQ(recordedStep() + " " + said("reason") + " " + reason(), "Promoted Passed Ready");
    EXPECT_EQ(replicas("shop-canary"), -1);
    EXPECT_EQ(share(), "");
    EXPECT_THAT(events_, AllOf(Contains("CanaryStarted"), Contains("ReleasePromoted")));
}

TEST_F(CanarySteps, AnIdleApplicationIsPromotedAndToldHowLittleWasSeen) {
    begin();
    test();
    pass(30s);
    EXPECT_EQ(said("reason"), "PromotedOnLittleEvidence");
    EXPECT_THAT(said("message"), HasSubstr("0 of 0 visitors"));
    EXPECT_EQ(reason(), "Ready");
}

TEST_F(CanarySteps, ServedVisitorsChangeTheStatusOnlyWithARenewal) {
    begin();
    test();
    const auto before = cluster_.last.status;
    new_.visitors = 50;
    cluster_.pass(9s);
    step();
    EXPECT_EQ(cluster_.last.status, before);
    EXPECT_THAT(cluster_.last.requeueAfter, testing::Optional(testing::Le(2s)));
    cluster_.pass(1s);
    step();
    EXPECT_EQ(base::intAt(cluster_.last.status, "/canary/new/visitors"), 100);
}

TEST_F(CanarySteps, AFailingReleaseLosesItsShareAtOnceAndItsPodsAfterwards) {
    begin();
    test();
    new_ = {.visitors = 5, .failed = 3};
    old_ = {.visitors = 15};
    step();
    EXPECT_EQ(recordedStep(), "Testing");
    new_.failed = 4;
    step();
    EXPECT_EQ(recordedStep(), "Withdrawing");
    EXPECT_EQ(share(), "");
    EXPECT_EQ(replicas("shop-canary"), 2);
    steps();
    EXPECT_EQ(replicas("shop-canary"), 0);
    EXPECT_EQ(reason(), "ReleaseWithdrawn");
    EXPECT_THAT(condition(cluster_.last, "Ready")->message,
                HasSubstr("8 of 10 visitors of the new release failed, and 0 of 30"));
    EXPECT_TRUE(stalled());
    EXPECT_EQ(std::ranges::count(events_, "ReleaseWithdrawn"), 1);
    EXPECT_EQ(images(), "shop:1 shop:1 shop:1");
}

TEST_F(CanarySteps, SlowVisitorsWithdrawItAndTroubleOnBothSidesDoesNot) {
    begin();
    test();
    new_ = {.visitors = 100, .failed = 70};
    old_ = {.visitors = 300, .failed = 210};
    steps();
    EXPECT_EQ(recordedStep(), "Testing");
    new_.slow = 4;
    steps();
    EXPECT_EQ(recordedStep() + " " + said("reason"), "Withdrawn VisitorsSlow");
}

TEST_F(CanarySteps, PodsThatCrashOrNeverGetReadyWithdrawIt) {
    begin();
    podsReady_ = false;
    release("shop:2");
    pass(590s);
    EXPECT_EQ(recordedStep() + share(), "Starting");
    pass(20s);
    EXPECT_EQ(recordedStep() + " " + said("reason"), "Withdrawn PodsNotReady");
    podsReady_ = true;
    restarts_ = 1;
    test("shop:3");
    restarts_ = 2;
    steps();
    EXPECT_EQ(recordedStep() + " " + said("reason"), "Withdrawn PodsCrashed");
}

TEST_F(CanarySteps, PodsThatKeepBecomingUnreadyWithdrawIt) {
    begin();
    test();
    for (const char* expected : {"Testing", "Testing", "Withdrawn"}) {
        podsReady_ = false;
        pass(40s);
        podsReady_ = true;
        steps();
        EXPECT_EQ(recordedStep(), expected);
    }
}

TEST_F(CanarySteps, TheLossOfItsNodeStartsTheCountsAgain) {
    begin();
    test();
    const auto first = said("startedAt");
    reachable_ = false;
    new_ = {.visitors = 20, .failed = 20};
    pass(10s);
    EXPECT_EQ(recordedStep(), "Testing");
    cluster_.seen.overdueNodes = {"node-canary"};
    steps();
    EXPECT_EQ(recordedStep() + share(), "Starting");
    cluster_.seen.overdueNodes = {};
    reachable_ = true;
    new_ = {};
    steps();
    EXPECT_EQ(recordedStep(), "Testing");
    EXPECT_NE(said("startedAt"), first);
}

TEST_F(CanarySteps, AShareThatCannotBeJudgedExpiresAndItsTimeDoesNotCount) {
    begin(R"({"image":"shop:1","canary":{"seconds":100}})");
    test();
    const auto first = share();
    silent_ = true;
    pass(200s);
    EXPECT_EQ(share(), first);
    EXPECT_EQ(reason(), "WaitingForBalancers");
    silent_ = false;
    steps();
    pass(60s);
    EXPECT_EQ(recordedStep(), "Testing");
    pass(10s);
    EXPECT_EQ(recordedStep(), "Promoted");
}

TEST_F(CanarySteps, NoBalancerIsReplacedAndTheAutoscalerDoesNotShrinkTheOldRelease) {
    begin(R"({"image":"shop:1","autoscaling":{"maxReplicas":10},"canary":{}})");
    const auto balancers = (*cluster_.find("Deployment", "shop-lb"))["spec"];
    const auto least = [&] {
        return (*cluster_.find("HorizontalPodAutoscaler", "shop-web"))["spec"]["minReplicas"];
    };
    (*cluster_.find("Deployment", "shop-web"))["spec"]["replicas"] = 7;
    steps();
    test();
    EXPECT_EQ(least(), 7);
    EXPECT_EQ((*cluster_.find("Deployment", "shop-lb"))["spec"], balancers);
    request("abort");
    EXPECT_EQ(least(), 2);
}

TEST_F(CanarySteps, AThirdReleaseIsTestedAgainstTheSameBaseline) {
    begin();
    test();
    const auto second = share();
    cluster_.pass(5s);
    release("shop:3");
    step();
    EXPECT_EQ(image("shop-canary") + share(), "shop:2");
    steps();
    EXPECT_EQ(image("shop-canary") + " " + image(), "shop:3 shop:1");
    EXPECT_THAT(share(), AllOf(testing::Ne(""), testing::Ne(second)));
}

TEST_F(CanarySteps, ManualPromotionWaitsWithoutStalling) {
    begin(R"({"image":"shop:1","canary":{"seconds":30,"promotion":"Manual"}})");
    test();
    pass(700s);
    EXPECT_EQ(reason(), "AwaitingPromotion");
    EXPECT_FALSE(stalled());
    request("promote");
    EXPECT_THAT(events_, testing::Not(Contains("ProgressDeadlineExceeded")));
    EXPECT_EQ(said("reason") + " " + image(), "PromotedOnRequest shop:2");
}

TEST_F(CanarySteps, RequestsActOnceAndOnlyOnTheirRelease) {
    begin();
    test();
    auto& notes = (*cluster_.find("Deployment", "shop-canary"))["metadata"]["annotations"];
    notes[plan::kCanaryRequestAnnotation] = "promote 0123456789";
    steps();
    EXPECT_EQ(recordedStep(), "Testing");
    request("abort");
    EXPECT_EQ(recordedStep() + " " + said("reason"), "Withdrawn Aborted");
    request("retry");
    EXPECT_EQ(recordedStep(), "Testing");
    new_ = {.visitors = 9, .failed = 9};
    steps();
    EXPECT_EQ(recordedStep(), "Withdrawn");
    request("promote");
    EXPECT_EQ(recordedStep() + " " + image(), "Promoted shop:2");
}

TEST_F(CanarySteps, OnlyAChangeOfTheProgramIsARelease) {
    using Change = void (*)(api::ScalableApp&);
    const std::vector<std::pair<Change, const char*>> cases{
        {[](api::ScalableApp& to) { to.web.args = {"-v"}; }, "Testing"},
        {[](api::ScalableApp& to) { to.web.command = {"serve"}; }, "Testing"},
        {[](api::ScalableApp& to) { to.web.env.emplace_back().name = "A"; }, "Testing"},
        {[](api::ScalableApp& to) { to.envFrom.emplace_back().secret = "keys"; }, "Testing"},
        {[](api::ScalableApp& to) { to.web.resources.limits["memory"] = "1Gi"; }, "Idle"},
        {[](api::ScalableApp& to) { to.web.drainSeconds = 9; }, "Idle"},
        {[](api::ScalableApp& to) { to.cache.emplace(); }, "Idle"}};
    for (size_t i = 0; i < cases.size(); ++i) {
        begin();
        cases[i].first(cluster_.app);
        steps();
        EXPECT_EQ(recordedStep(), cases[i].second) << i;
    }
}

TEST_F(CanarySteps, SettingTheFieldTestsOnlyAReleaseThatComesWithIt) {
    for (const auto& [image, expected] : {std::pair{"shop:1", "Idle"}, {"shop:2", "Testing"}}) {
        begin(R"({"image":"shop:1"})");
        cluster_.app.web.canary.emplace();
        release(image);
        steps();
        EXPECT_EQ(recordedStep(), expected);
    }
}

TEST_F(CanarySteps, ARollbackIsNotTestedAndTheWayForwardIs) {
    begin();
    test();
    pass(30s);
    release("shop:1");
    step();
    EXPECT_NE(reason(), "Ready");
    steps();
    EXPECT_EQ(said("reason") + " " + image(), "Rollback shop:1");
    test("shop:2");
}

TEST_F(CanarySteps, IsSkippedWhenNothingCanBeCompared) {
    begin();
    cluster_.breakPods("shop-web");
    steps();
    release("shop:2");
    steps();
    EXPECT_EQ(said("reason") + " " + image(), "NoReadyPods shop:2");
    begin();
    cluster_.app.maintenance.enabled = true;
    release("shop:2");
    steps();
    EXPECT_EQ(said("reason") + " " + image(), "Maintenance shop:2");
}

TEST_F(CanarySteps, MaintenanceSuspendsATestUntilVisitorsPassAgain) {
    for (const bool started : {false, true}) {
        begin();
        podsReady_ = started;
        release("shop:2");
        steps();
        cluster_.app.maintenance.enabled = true;
        steps();
        cluster_.app.remember(Json::object());
        pass(40s);
        EXPECT_EQ(recordedStep() + share() + " " + images(), "Suspended shop:1 shop:1 shop:1");
        EXPECT_EQ(replicas("shop-canary"), 0);
        EXPECT_EQ(replicas("shop-worker-mail"), 0);
        EXPECT_THAT(events_, Contains("CanarySuspended"));
        cluster_.holdNewPods(plan::kBalancerTier);  // those with the page stay
        cluster_.app.maintenance.enabled = false;
        podsReady_ = true;
        pass(40s);
        EXPECT_EQ(recordedStep(), "Starting");
        cluster_.mendPods(plan::kBalancerTier);
        steps();
        EXPECT_EQ(recordedStep() + " " + image(), "Testing shop:1");
    }
}

TEST_F(CanarySteps, ASuspendedTestNeverStallsAndFollowsRequests) {
    begin();
    test();
    cluster_.app.maintenance.enabled = true;
    steps();
    cluster_.pass(1h);
    step();
    EXPECT_FALSE(stalled());
    EXPECT_EQ(condition(cluster_.last, "InMaintenance")->status, "True");
    EXPECT_THAT(condition(cluster_.last, "Ready")->message, HasSubstr("release promote shop"));
    request("abort");
    EXPECT_EQ(recordedStep(), "Withdrawn");
    request("retry");
    EXPECT_EQ(recordedStep() + " " + image(), "Suspended shop:1");
    request("promote");
    EXPECT_EQ(recordedStep() + " " + image(), "Promoted shop:2");
}

TEST_F(CanarySteps, TheNextTestWaitsUntilThePodsOfAWithdrawnReleaseHaveStopped) {
    begin();
    test();
    auto terminating = firstPodOf(plan::kCanaryTier);
    terminating["metadata"]["name"] = "withdrawn";
    terminating["metadata"]["deletionTimestamp"] = base::formatTime(cluster_.seen.now + 30s);
    request("abort");
    cluster_.seen.children.push_back(terminating);
    release("shop:3");
    steps();
    EXPECT_EQ(recordedStep() + share(), "Starting");
    EXPECT_THAT(condition(cluster_.last, "Ready")->message, HasSubstr("earlier release"));
    (*cluster_.find("Pod", "withdrawn"))["status"]["phase"] = "Succeeded";
    steps();
    EXPECT_EQ(recordedStep(), "Testing");
}

TEST_F(CanarySteps, TheShareHasTheFormThatBalancersOfThePreviousReleaseRead) {
    begin();
    test();
    EXPECT_THAT(share(), testing::ContainsRegex("^[0-9]+ [0-9]+:25:1000:[0-9]+\n"));
}

TEST_F(CanarySteps, AProlongedTestSaysWhy) {
    begin();
    test();
    old_ = {.visitors = 1};
    pass(40s);
    EXPECT_EQ(reason(), "TestingRelease");
    EXPECT_THAT(condition(cluster_.last, "Ready")->message, HasSubstr("still unclear"));
    EXPECT_THAT(cluster_.last.requeueAfter, testing::Optional(testing::Le(6s)));
}

TEST_F(CanarySteps, WaitsForTheMigrationAndIsSkippedIfThatBreaksTheOldRelease) {
    for (const bool breaks : {false, true}) {
        begin();
        cluster_.holdNewPods("migration");
        cluster_.app.migration.emplace().command = {"migrate"};
        release("shop:2");
        steps();
        EXPECT_EQ(recordedStep(), "Waiting");
        ASSERT_TRUE(cluster_.has("Job", plan::migrationName(cluster_.app)));
        cluster_.mendPods("migration");
        step();  // the Job completes
        cluster_.app.status.migration.edit().guard = api::GuardStatus{.breaksPrevious = breaks};
        steps();
        EXPECT_EQ(recordedStep() + " " + image(), breaks ? "Skipped shop:2" : "Testing shop:1");
        EXPECT_TRUE(plan::mayRollOut(cluster_.app, cluster_.seen)) << "shards may move meanwhile";
    }
}

TEST_F(CanarySteps, APausedOperatorDecidesNothing) {
    begin();
    test();
    cluster_.app.management = api::Management::Observe;
    pass(60s);
    EXPECT_EQ(recordedStep() + " " + image(), "Testing shop:1");
}

TEST_F(CanarySteps, EdgesKeepTheirEpochUntilThePromotion) {
    begin();
    cluster_.app.cdn = app(kWeb, R"({"cdn":{"paths":[{"match":"/*","ttlSeconds":60}]}})").cdn;
    steps();
    const auto epoch = [&] { return textAt(cluster_.last.status, "/cdn/epoch"); };
    const auto first = epoch();
    withdraw();
    EXPECT_EQ(epoch(), first);
    EXPECT_THAT(condition(cluster_.last, "CDNReady")->message,
                testing::Not(HasSubstr("is purged when")));
    request("promote");
    EXPECT_NE(epoch(), first);
}

TEST_F(CanarySteps, FurtherPortsAreReportedAsNotTested) {
    begin(R"({"image":"shop:1","canary":{},"ports":[{"name":"grpc","port":9090}]})");
    EXPECT_THAT(base::dumpJson(cluster_.last.status["warnings"]), HasSubstr("PartiallyEnforced"));
}

}  // namespace
}  // namespace steps_test
