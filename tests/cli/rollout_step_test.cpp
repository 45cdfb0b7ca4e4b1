// The decisions of `deploy` after each poll. tests/cli/deploy tries the whole command.
#include "cli/everyday/rollout_step.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace rollout_step_test {
namespace {

using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using End = cli::RolloutStep::End;

class RolloutSteps : public testing::Test {
  protected:
    RolloutSteps() {
        app_.status.conditions = {{.type = "Ready",
                                   .status = api::kFalse,
                                   .reason = "",
                                   .message = "the cause",
                                   .observedGeneration = 2,
                                   .lastTransitionTime = ""}};
    }

    cli::RolloutStep step(const cli::RolloutPoll& poll, int second) {
        auto out = cli::stepRollout(goal_, state_, poll, {.waited = std::chrono::seconds(second)});
        state_ = out.next;
        return out;
    }
    cli::RolloutStep step(int second) { return step({.app = app_}, second); }
    void becomeReady() { app_.status.conditions.front().status = api::kTrue; }

    cli::ParsedApp app_{
        Json::parse(R"({"metadata": {"generation": 2}, "spec": {"web": {"image": "shop:2"}}})")};
    cli::RolloutGoal goal_{.image = "shop:2", .timeoutSeconds = 100, .before = {}};
    cli::RolloutState state_;
};

TEST_F(RolloutSteps, PrintALineOnceAndEndWhenTheReleaseServes) {
    EXPECT_THAT(step(0).lines, ElementsAre("the cause"));
    EXPECT_THAT(step(1).lines, IsEmpty());
    becomeReady();
    EXPECT_EQ(step(2).end, End::Serves);
}

TEST_F(RolloutSteps, AFailureMustLastThreePollsInARow) {
    int second = 0;
    for (const bool isRefused : {true, true, false, true, true}) {
        app_.status.rootCause = api::CauseStatus{.tier = "web", .permanent = isRefused};
        EXPECT_EQ(step(second++).end, End::None);
    }
    EXPECT_EQ(step(second).end, End::Failed);
    EXPECT_EQ(state_.failure.message, "the cause");
}

TEST_F(RolloutSteps, AnEarlierFailureGetsTimeForAnotherAttempt) {
    app_.status.rootCause = api::CauseStatus{
        .tier = "web", .reason = "ImagePullBackOff", .pod = "a", .permanent = true};
    goal_.before = app_;
    EXPECT_THAT(step(0).lines, ElementsAre(HasSubstr("web: had failed before this command")));
    for (const int second : {17, 18, 19, 20, 21}) {
        EXPECT_EQ(step(second).end, End::None) << second;
    }
    EXPECT_EQ(step(22).end, End::Failed);
}

TEST_F(RolloutSteps, TwoMoreRestartsOfTheCausesPodFail) {
    app_.status.rootCause = api::CauseStatus{
        .tier = "web", .reason = "CrashLoopBackOff", .pod = "a", .container = "web"};
    auto pod = Json::parse(
        R"({"metadata": {"name": "a"}, "status": {"containerStatuses": [{"name": "web"}]}})");
    for (const int restarts : {5, 6, 7}) {
        pod["status"]["containerStatuses"][0]["restartCount"] = restarts;
        EXPECT_EQ(step({.app = app_, .pods = std::vector<Json>(1, pod)}, restarts).end,
                  restarts < 7 ? End::None : End::Failed);
    }
}

TEST_F(RolloutSteps, AForbiddenPodMattersOnlyAfterACrash) {
    const kube::ApiError forbidden{.kind = kube::ErrorKind::Forbidden, .message = "no"};
    app_.status.rootCause = api::CauseStatus{.tier = "web", .reason = "Starting", .pod = "a"};
    EXPECT_EQ(step({.app = app_, .forbidden = forbidden}, 0).end, End::None);
    app_.status.rootCause.edit().reason = "CrashLoopBackOff";
    EXPECT_THAT(step({.app = app_, .forbidden = forbidden}, 1).error,
                HasSubstr("a permission is missing"));
}

TEST_F(RolloutSteps, TheConfigIsCheckedAgainAtTheEnd) {
    becomeReady();
    state_ = {.awaitsConfig = true, .checksConfigAgain = true};
    EXPECT_THAT(step({.app = app_, .awaitsOperator = true}, 0).lines,
                ElementsAre("waiting for the operator to restart pods"));
    EXPECT_EQ(step({.app = app_, .restart = base::Status()}, 1).end, End::None);
    EXPECT_EQ(step({.app = app_, .restart = base::Status()}, 2).end, End::Serves);
}

TEST_F(RolloutSteps, TheTimeoutFailsButNotWhileOnlyTheShardsAreChecked) {
    EXPECT_EQ(step(100).end, End::Failed);
    EXPECT_EQ(state_.failure.prefix, "not done after 100 s (--timeout): ");
    becomeReady();
    app_.status.sharding.edit().checking = true;
    EXPECT_EQ(step(94).end, End::None);
    EXPECT_EQ(step(95).end, End::Serves);
}

}  // namespace
}  // namespace rollout_step_test
