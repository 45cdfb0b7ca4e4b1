// When the lots are drawn again, and what the last draw decides. The balancers' reports are given.
#include "plan/canary/draws.h"

#include <gmock/gmock.h>

#include <iostream>
#include <random>

#include "plan/canary/steps.h"
#include "plan/objects.h"

namespace draws_test {
namespace {

using namespace std::chrono_literals;
using plan::DrawOutcome;
using plan::VisitorCounts;

constexpr VisitorCounts kServed{.visitors = 1};
constexpr VisitorCounts kFailed{.visitors = 1, .failed = 1};
constexpr VisitorCounts kOpen{.visitors = 1, .waiting = 1};

class CanaryDraws : public testing::Test {
  protected:
    void SetUp() override { start(); }

    void start() {
        record_ = {.step = api::CanaryStep::Starting,
                   .release = plan::canaryReleaseId(app_),
                   .replicas = 1};
        report_ = {.servers = 1, .draw = 0};
        pass(0s);
    }

    void count(bool isNew, const VisitorCounts& more) {
        (isNew ? report_.ofNew : report_.ofOld) += more;
        (isNew ? report_.ofDraw.ofNew : report_.ofDraw.ofOld) += more;
    }

    // True: the lots were drawn again.
    bool pass(std::chrono::seconds time = 5s) {
        observed_.now += time;
        plan::CanaryEvidence seen;
        seen.isNew = seen.onlyCurrentPods = seen.allReport = true;
        seen.readyWebPods = seen.readyPods = 1;
        seen.reports = {report_};
        app_.status.canary = api::fromJson<api::CanaryStatus>(api::toJson(record_));
        record_ = plan::nextCanaryRecord(app_, observed_, seen);
        report_.test = record_.test();
        if (report_.draw == record_.draw()) {
            return false;
        }
        report_.draw = record_.draw();
        report_.ofDraw = {};
        return true;
    }

    // Every further draw gets these visitors.
    std::string finish(const VisitorCounts& ofNew = {}, const VisitorCounts& ofOld = {}) {
        for (int i = 0; i < 90 && record_.step == api::CanaryStep::Testing; ++i) {
            if (pass()) {
                count(true, ofNew);
                count(false, ofOld);
            }
        }
        return record_.reason + " after " +
               std::to_string((observed_.now - record_.startedAt) / 1s);
    }

    // One test with steady clients. `fails` gets a client's number and the seconds so far.
    bool withdraws(size_t clients, std::mt19937& random,
                   const std::function<bool(size_t, int)>& fails,
                   const VisitorCounts& error = {.failed = 1}) {
        start();
        isNew_.assign(clients, false);
        std::vector<bool> failed(clients);
        bool drawn = true;
        for (int second = 0; record_.step == api::CanaryStep::Testing; second += 5) {
            for (size_t i = 0; i < clients; ++i) {
                if (drawn) {
                    isNew_[i] = static_cast<int64_t>(random() % 100) < record_.percent;
                    failed[i] = false;
                    count(isNew_[i], kServed);
                }
                if (!failed[i] && fails(i, second)) {
                    failed[i] = true;
                    count(isNew_[i], error);
                }
            }
            drawn = pass();
        }
        return record_.isWithdrawn();
    }

    // Both releases give each client an error every `meanSeconds` on average.
    int equalWithdrawn(int runs, size_t clients, unsigned meanSeconds, const VisitorCounts& error) {
        const auto fails = [&](size_t, int) { return lots_() % meanSeconds < 5; };
        int out = 0;
        for (int run = 0; run < runs; ++run) {
            out += withdraws(clients, lots_, fails, error) ? 1 : 0;
        }
        return out;
    }

    std::mt19937 lots_{static_cast<unsigned>(GTEST_FLAG_GET(random_seed))};
    std::vector<bool> isNew_;
    api::ScalableApp app_ = plan_test::app(R"({"image":"shop:2","canary":{"seconds":30}})");
    plan::Observed observed_{.children = {}, .now = plan_test::clockStart()};
    api::CanaryStatus record_;
    plan::ShareReport report_;
};

TEST_F(CanaryDraws, ADrawIsBadIfHalfOfTheNewSideFailsAndLessOfTheOld) {
    const auto judge = [](const VisitorCounts& ofNew, const VisitorCounts& ofOld) {
        return plan::judgeDraw({ofNew, ofOld}, {ofNew, ofOld}, 25);
    };
    EXPECT_EQ(judge({2, 1}, {5, 2}), DrawOutcome::Bad);
    EXPECT_EQ(judge(kFailed, {}), DrawOutcome::Bad);
    EXPECT_EQ(judge({3, 1}, {5, 0}), DrawOutcome::Good);
    EXPECT_EQ(judge({2, 1}, {4, 2}), DrawOutcome::Inconclusive);
    EXPECT_EQ(judge({20, 20}, {60, 60}), DrawOutcome::Good) << "both always have that error";
    EXPECT_EQ(judge({.visitors = 1, .rejected = 1}, {.visitors = 3, .rejected = 3}),
              DrawOutcome::Good);
}

TEST_F(CanaryDraws, ADrawLastsFiveSecondsAndAGoodOneClearsTheDoubt) {
    count(true, kFailed);
    EXPECT_FALSE(pass(4s));
    EXPECT_TRUE(pass(1s));
    count(true, kServed);
    EXPECT_FALSE(pass());
    EXPECT_EQ(finish(), "PromotedOnLittleEvidence after 30");
}

TEST_F(CanaryDraws, ABadDrawDecidesIfNoLaterOneGivesTheReleaseAVisitor) {
    for (const bool automatic : {true, false}) {
        app_.web.canary = api::Canary{.seconds = 30, .automatic = automatic};
        start();
        count(true, kFailed);
        EXPECT_EQ(finish({}, kServed), "VisitorsFailed after 150");
    }
}

TEST_F(CanaryDraws, ABadDrawDoesNotOutweighTheFailuresOfTheOldRelease) {
    count(true, kFailed);
    EXPECT_EQ(finish({}, kFailed), "PromotedOnLittleEvidence after 150");
}

TEST_F(CanaryDraws, VisitorsOfTheOldReleaseAloneProlongTheTestAndIdlenessDoesNot) {
    EXPECT_EQ(finish(), "PromotedOnLittleEvidence after 30");
    start();
    count(false, kServed);
    EXPECT_EQ(finish({}, kServed), "PromotedOnLittleEvidence after 150");
    EXPECT_THAT(record_.message, testing::HasSubstr("no visitor tried it"));
}

TEST_F(CanaryDraws, AnOpenRequestFailsOnlyIfItStaysOpen) {
    count(true, kOpen);
    EXPECT_EQ(finish(), "VisitorsFailed after 150");
    start();
    count(true, {.visitors = 50, .waiting = 50});
    EXPECT_EQ(finish(), "VisitorsFailed after 40");
    start();
    count(true, {.visitors = 50, .waiting = 50});
    for (int i = 0; i < 6; ++i) {
        EXPECT_FALSE(pass());
    }
    count(true, {.waiting = -50});
    EXPECT_EQ(finish(), "PromotedOnLittleEvidence after 35");
}

TEST_F(CanaryDraws, OnlyTheSequentialTestWithdrawsFor4xx) {
    constexpr VisitorCounts kRejected{.visitors = 1, .rejected = 1};
    count(true, kRejected);
    EXPECT_EQ(finish({}, kServed), "PromotedOnLittleEvidence after 150");
    start();
    count(true, kRejected);
    EXPECT_EQ(finish(kRejected, kServed), "VisitorsRejected after 40");
    EXPECT_THAT(record_.message, testing::HasSubstr("8 and 0 got a 4xx response"));
}

TEST_F(CanaryDraws, ATestStartsAgainIfTheFailuresOfABadDrawAreLostWithABalancer) {
    count(true, kFailed);
    pass();
    report_.ofNew = {};
    pass();
    EXPECT_EQ(record_.step, api::CanaryStep::Starting);
}

// --gtest_random_seed=N gives other lots.
TEST_F(CanaryDraws, TroubleThatIsNotTheReleasesRarelyWithdrawsIt) {
    std::mt19937 random(static_cast<unsigned>(GTEST_FLAG_GET(random_seed)));
    const std::map<std::string, std::function<bool(size_t, int)>> scenes{
        {"one client always fails", [](size_t client, int) { return client == 0; }},
        {"all fail for 15 s", [](size_t, int second) { return second >= 10 && second < 25; }},
        {"2 % fail every 5 s", [&](size_t, int) { return random() % 50 == 0; }}};
    for (const auto& [name, fails] : scenes) {
        int withdrawn = 0;
        for (const size_t clients : {1U, 4U, 12U}) {
            for (int run = 0; run < 50; ++run) {
                withdrawn += withdraws(clients, random, fails) ? 1 : 0;
            }
        }
        std::cout << name << ": " << withdrawn << " of 150 good releases withdrawn\n";
        EXPECT_LE(withdrawn, 1) << name;
    }
}

TEST_F(CanaryDraws, ALongTestDoesNotChargeCommonErrorsToTheRelease) {
    app_.web.canary = api::Canary{.seconds = 1800};
    EXPECT_EQ(equalWithdrawn(6, 1, 120, {.failed = 1}), 0);
    EXPECT_EQ(equalWithdrawn(6, 1, 120, {.rejected = 1}), 0);
}

TEST_F(CanaryDraws, AReleaseThatBreaksLateIsWithdrawnAtOnceOrAfterEarlierErrorsAtTheEnd) {
    app_.web.canary = api::Canary{.seconds = 300};
    for (const bool failedEarlier : {false, true}) {
        start();
        count(failedEarlier, failedEarlier ? kFailed : kServed);
        EXPECT_TRUE(pass());
        count(true, kServed);
        EXPECT_FALSE(pass());
        count(true, {.failed = 1});
        EXPECT_EQ(finish(kFailed, kServed),
                  failedEarlier ? "VisitorsFailed after 330" : "VisitorsFailed after 50");
    }
}

TEST_F(CanaryDraws, AReleaseThatFailsOftenIsNotSavedByALuckyDraw) {
    app_.web.canary = api::Canary{.seconds = 300};
    const auto fails = [&](size_t client, int) { return isNew_[client] && lots_() % 2 == 0; };
    int withdrawn = 0;
    for (int run = 0; run < 40; ++run) {
        withdrawn += withdraws(4, lots_, fails) ? 1 : 0;
    }
    std::cout << withdrawn << " of 40 withdrawn\n";
    EXPECT_GE(withdrawn, 34);
}

class CanaryAudiences : public CanaryDraws, public testing::WithParamInterface<size_t> {};

INSTANTIATE_TEST_SUITE_P(Of, CanaryAudiences, testing::Values(1, 3, 12, 50),
                         testing::PrintToStringParamName());

TEST_P(CanaryAudiences, LoseAtMostOneOfAHundredEqualReleases) {
    constexpr int kRuns = 50;
    for (const int64_t seconds : {30, 300, 1800}) {
        int runs = 0;
        int withdrawn = 0;
        for (const int64_t percent : {10, 25}) {
            app_.web.canary = api::Canary{.percent = percent, .seconds = seconds};
            for (const unsigned meanSeconds : {20U, 120U, 600U}) {
                withdrawn += equalWithdrawn(kRuns, GetParam(), meanSeconds, {.failed = 1});
                withdrawn += equalWithdrawn(kRuns, GetParam(), meanSeconds, {.rejected = 1});
                runs += 2 * kRuns;
            }
        }
        std::cout << seconds << " s: " << withdrawn << " of " << runs << " withdrawn\n";
        EXPECT_LE(100 * withdrawn, runs);
    }
}

TEST_P(CanaryAudiences, NeverPassAReleaseThatFailedThemAll) {
    for (int run = 0; run < 500; ++run) {
        EXPECT_TRUE(withdraws(GetParam(), lots_,
                              [&](size_t client, int) -> bool { return isNew_[client]; }) ||
                    record_.ofNew->visitors == 0);
    }
}

}  // namespace
}  // namespace draws_test
