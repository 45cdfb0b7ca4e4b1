// The schedule of a load ramp, the judgement of its steps, and that the probe stops by itself.
#include "chaos/probe/ramp.h"

#include <gtest/gtest.h>

#include "chaos/probe/visitors.h"
#include "chaos/support/flaky_server.h"

namespace chaos::probe {
namespace {

using namespace std::chrono_literals;

const Ramp kFourSecondSteps{.stepSeconds = 4, .maxP99 = 100ms, .maxErrorPercent = 1};

// Appends a step of 100 requests a second.
void appendStep(std::vector<Second>& seconds, std::chrono::milliseconds latency,
                int64_t failedPerSecond = 0, int64_t lateMs = 0) {
    for (int64_t count = 0; count < kFourSecondSteps.stepSeconds; ++count) {
        Second second;
        second.second = std::ssize(seconds);
        second.sent = 100;
        second.outcomes[static_cast<size_t>(Outcome::Ok)] = 100 - failedPerSecond;
        second.outcomes[static_cast<size_t>(Outcome::Timeout)] = failedPerSecond;
        second.latency.add(latency, second.ok());
        second.lateMs = lateMs;
        seconds.push_back(second);
    }
}

TEST(RampSteps, EachIsFasterThanTheLastByTheSameRate) {
    EXPECT_EQ(dueInRamp(0, 10, 2), 0ms);
    EXPECT_EQ(dueInRamp(19, 10, 2), 1900ms);
    EXPECT_EQ(dueInRamp(20, 10, 2), 2000ms);
    EXPECT_EQ(dueInRamp(21, 10, 2), 2050ms);
    EXPECT_EQ(dueInRamp(60, 10, 2), 4000ms);
}

TEST(RampSteps, EndWithTheFirstThatIsTooSlow) {
    std::vector<Second> seconds;
    appendStep(seconds, 10ms);
    appendStep(seconds, 200ms);
    appendStep(seconds, 10ms);
    const auto steps = judgeSteps(kFourSecondSteps, seconds);
    ASSERT_EQ(steps.size(), 2U);
    EXPECT_EQ(steps[0].outcome, StepOutcome::Held);
    EXPECT_EQ(steps[1].outcome, StepOutcome::Latency);
}

TEST(RampSteps, HoldAtTheErrorBoundButNotAboveIt) {
    std::vector<Second> seconds;
    appendStep(seconds, 10ms, 1);
    appendStep(seconds, 10ms, 2);
    const auto steps = judgeSteps(kFourSecondSteps, seconds);
    ASSERT_EQ(steps.size(), 2U);
    EXPECT_EQ(steps[0].outcome, StepOutcome::Held);
    EXPECT_EQ(steps[1].outcome, StepOutcome::Errors);
    EXPECT_EQ(steps[1].failed, 8);
}

TEST(RampSteps, ALateProbeDoesNotBlameTheApplication) {
    std::vector<Second> seconds;
    appendStep(seconds, 200ms, 0, 190);
    EXPECT_EQ(judgeSteps(kFourSecondSteps, seconds).at(0).outcome, StepOutcome::NotMeasured);
    seconds.pop_back();
    EXPECT_TRUE(judgeSteps(kFourSecondSteps, seconds).empty());
}

TEST(RampSteps, TheProbeStopsAfterTheStepThatFails) {
    const fake::FlakyServer server(
        [](int64_t number) { return number < 30 ? fake::Answer::Ok : fake::Answer::Status500; });
    const Ramp ramp{.stepSeconds = 1, .maxP99 = 1500ms, .maxErrorPercent = 20};
    std::string lines;
    Visitors visitors(
        {.url = {.host = "127.0.0.1", .port = server.port(), .path = "/"},
         .requestsPerSecond = 10,
         .duration = 30s,
         .ramp = ramp},
        [&](const std::string& line) { lines += line + "\n"; }, base::systemClock());
    visitors.run();
    const auto series = parseSeries(lines);
    EXPECT_LT(series.seconds.size(), 10U);
    const auto steps = judgeSteps(ramp, series.seconds);
    ASSERT_FALSE(steps.empty());
    if (steps.back().outcome == StepOutcome::NotMeasured) {
        GTEST_SKIP() << "the probe got too little CPU";
    }
    ASSERT_EQ(steps.size(), 3U) << lines;
    EXPECT_EQ(steps[1].requests, 20);
    EXPECT_EQ(steps[2].outcome, StepOutcome::Errors);
}

}  // namespace
}  // namespace chaos::probe
