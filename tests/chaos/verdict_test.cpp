// Each gate and each assertion with a planted defect that must turn the verdict.
#include "chaos/verdict/verdict.h"

#include <gtest/gtest.h>

#include <functional>
#include <random>

#include "chaos/faults/fault.h"
#include "chaos/support/samples.h"
#include "chaos/verdict/starvation.h"

namespace {

using namespace chaos;
using run::PhaseMeasure;
using run::Status;
using run::Verdict;

PhaseMeasure phase(int64_t seconds, int64_t failed = 0) {
    PhaseMeasure out;
    out.seconds = seconds;
    out.requests = seconds * 50;
    out.failed = failed;
    if (failed > 0) {
        out.errors["Connect"] = failed;
    }
    return out;
}

// A run in which everything went well.
Status good() {
    Status status;
    status.evidence.push_back({.uid = "uid-1",
                               .name = "shop-web-1",
                               .hit = run::Hit::Dead,
                               .deletedAt = fake::kStart,
                               .deadAt = fake::kStart,
                               .message = "its containers ended"});
    run::Measurements all;
    all.before = phase(10);
    all.during = phase(10);
    all.after = phase(10);
    all.readyBefore = 3;
    all.readyAtEnd = 3;
    all.wholeAfterDeleteMilliseconds = 4200;
    all.wholeAfterDeathMilliseconds = 3100;
    status.measurements = all;
    return status;
}

verdict::Judgement judge(const api::ChaosExperimentSpec& spec, const Status& status) {
    run::Run run;
    run.spec = spec;
    run.status = status;
    return verdict::judge(spec, status, faults::named("PodKill")->unproved(run, {}));
}

TEST(Verdict, AllWellIsResilientWithANumberForEachExpectation) {
    auto judged = judge(fake::usualSpec(), good());
    EXPECT_EQ(judged.verdict, Verdict::Resilient);
    EXPECT_EQ(judged.reason, "AllHold");
    ASSERT_EQ(judged.reasons.size(), 3U);
    EXPECT_EQ(judged.reasons[0],
              "webErrorPercent 1 holds during the fault: 0.00 % errors (0 of 500 requests)");
    EXPECT_EQ(judged.reasons[2],
              "redundancyRestoredSeconds 60 holds: the tier had recovered 4.2 s after the delete, "
              "3.1 s after the last target stopped");
}

TEST(Verdict, EachReasonKeepsItsGradeWhenTheDecidingOneMovesFirst) {
    using enum run::Grade;
    auto spec = fake::usualSpec();
    spec.expectations.maxErrorSeconds = 5;
    auto status = good();
    status.measurements->errors = {
        .lastedMilliseconds = 9000, .peakRequests = 250, .peakFailed = 1};
    status.measurements->wholeAfterDeleteMilliseconds.reset();
    const auto judged = judge(spec, status);
    ASSERT_EQ(judged.reasons.size(), 3U);
    EXPECT_TRUE(judged.reasons[0].starts_with("maxErrorSeconds 5 is broken"));
    EXPECT_TRUE(judged.reasons[2].starts_with("the tier had not recovered"));
    EXPECT_EQ(judged.grades, (std::vector{Broken, Holds, Broken}));
}

TEST(Verdict, NotesAndGatesHaveAGradeToo) {
    auto status = good();
    status.measurements->during = phase(10, 400);
    status.measurements->during.missingSeconds = 1;
    const auto judged = judge(fake::usualSpec(), status);
    EXPECT_TRUE(judged.reasons.back().ends_with("the verdict is the same"));
    EXPECT_EQ(judged.grades.size(), judged.reasons.size());
    EXPECT_EQ(judge(fake::usualSpec(), Status()).grades, std::vector{run::Grade::Unknown});
}

TEST(Verdict, BoundsHowLongErrorsLastAndTheirPeak) {
    auto status = good();
    status.measurements->errors = {
        .lastedMilliseconds = 9000, .peakRequests = 250, .peakFailed = 120};
    auto reason = [&](int64_t seconds, int64_t percent) {
        auto spec = fake::usualSpec();
        spec.expectations.webErrorPercent.reset();
        spec.expectations.maxErrorSeconds = seconds;
        spec.expectations.peakErrorPercent = percent;
        return judge(spec, status).reason;
    };
    EXPECT_EQ(reason(9, 48), "AllHold");
    EXPECT_EQ(reason(8, 48), "ErrorsLasted");
    EXPECT_EQ(reason(9, 47), "PeakErrors");
    status.measurements->errors = {.lastedMilliseconds = 0, .peakRequests = 250, .peakFailed = 1};
    EXPECT_EQ(reason(0, 100), "ErrorsLasted");
    status.measurements->after.missingSeconds = 1;
    EXPECT_EQ(reason(9, 100), "ProbeBlind");
    EXPECT_EQ(reason(60, 10), "ProbeBlind");
    EXPECT_EQ(reason(60, 25), "AllHold");
}

TEST(Verdict, AnUnseenSecondLengthensTheErrorsOnlyAsFarAsWhereItLies) {
    using namespace std::chrono_literals;
    auto spec = fake::usualSpec();
    spec.expectations.webErrorPercent.reset();
    spec.expectations.maxErrorSeconds = 5;
    // Ten requests fail in second 12 of the probe, two seconds after the fault.
    auto reason = [&](size_t unseenSecond, int64_t failedInAll) {
        auto status = good();
        status.intentAt = fake::kStart + 10s;
        status.observedUntil = fake::kStart + 30s;
        status.measurements->during = phase(9, failedInAll);
        status.measurements->during.missingSeconds = 1;
        status.measurements->errors = {
            .lastedMilliseconds = 200, .peakRequests = 250, .peakFailed = 10};
        auto& series = status.series.emplace();
        series.startedAt = fake::kStart;
        series.sent.assign(30, 50);
        series.failed.assign(30, 0);
        series.failed[12] = 10;
        series.sent[unseenSecond] = -1;
        return judge(spec, status).reason;
    };
    EXPECT_EQ(reason(16, 10), "AllHold");
    EXPECT_EQ(reason(17, 10), "ProbeBlind");
    EXPECT_EQ(reason(1, 10), "ProbeBlind") << "the series does not have the unseen second";
    EXPECT_EQ(reason(16, 11), "ProbeBlind") << "nor every error";
}

TEST(Starvation, NamesEachObserverThatMissedAFifthOfItsTime) {
    using namespace std::chrono_literals;
    auto status = good();
    status.intentAt = fake::kStart;
    status.observedUntil = fake::kStart + 25s;
    auto& all = *status.measurements;
    all.after.missingSeconds = 4;
    status.gaps = {{fake::kStart, fake::kStart + 4s}};
    EXPECT_EQ(verdict::starvation(status), "");

    all.during.missingSeconds = 1;
    status.gaps.push_back({fake::kStart + 10s, fake::kStart + 14s});
    all.writes.emplace().missingSeconds = 10;
    all.writes->seconds = 15;
    const std::string lead =
        "the figures are incomplete, because an observer was starved of CPU or interrupted: ";
    EXPECT_EQ(verdict::starvation(status),
              lead +
                  "the probe missed 5 of 25 s, the ledger of writes missed 10 of 25 s, the "
                  "controller missed 8 of 25 s");

    status.probeProblem = "its pod was deleted";
    EXPECT_EQ(verdict::starvation(status), lead + "the controller missed 8 of 25 s");
}

TEST(Verdict, ASecondThatNobodySawBeforeTheFaultHidesNoOutage) {
    auto status = good();
    status.measurements->before = phase(5);
    status.measurements->before.missingSeconds = 1;
    EXPECT_EQ(judge(fake::usualSpec(), status).verdict, Verdict::Resilient);
}

TEST(Verdict, SecondsThatNobodySawCountWhereTheyDecide) {
    auto status = good();
    status.measurements->during.seconds = 9;
    status.measurements->during.missingSeconds = 1;
    status.measurements->during.longestGapMilliseconds = 20;
    auto spec = fake::usualSpec();
    spec.expectations.webErrorPercent = 10;  // 50 of 550 requests at most
    spec.expectations.maxReadOutageSeconds = 2;
    auto judged = judge(spec, status);
    EXPECT_EQ(judged.verdict, Verdict::Resilient);
    EXPECT_EQ(judged.reasons.back(),
              "the probe saw 9 of 10 seconds during the fault: whatever happened in the rest, the "
              "verdict is the same");

    spec.expectations.maxReadOutageSeconds = 1;
    EXPECT_EQ(judge(spec, status).reason, "ProbeBlind");

    status.measurements->during.failed = 200;
    judged = judge(spec, status);
    EXPECT_EQ(judged.verdict, Verdict::Failed) << "no good second makes up for it";
    EXPECT_EQ(judged.reason, "WebErrors");
}

// The kubelet goes on reaching pods that a NetworkPolicy cuts off, so that they stay ready.
TEST(Verdict, APartitionThatTheBalancerHidesIsProvedByWhatWasMetBehindIt) {
    run::Run run;
    run.spec = fake::usualSpec();
    run.status = good();
    run.status.driver = "NetworkPolicy";
    const auto* fault = faults::named("NetworkPartition");
    EXPECT_NE(fault->unproved(run, {}), "");
    run.status.measurements->views = {{.name = "web-z2", .requests = 50, .failed = 0}};
    EXPECT_NE(fault->unproved(run, {}), "");
    run.status.measurements->views[0].failed = 50;
    EXPECT_EQ(fault->unproved(run, {}), "");
}

struct Planted {
    const char* what;
    Verdict verdict;
    const char* reason;
    const char* says;
    std::function<void(Status&)> defect;
};

class PlantedDefect : public ::testing::TestWithParam<Planted> {};

TEST_P(PlantedDefect, TurnsTheVerdict) {
    auto status = good();
    GetParam().defect(status);
    auto judged = judge(fake::usualSpec(), status);
    EXPECT_EQ(judged.verdict, GetParam().verdict) << GetParam().what;
    EXPECT_EQ(judged.reason, GetParam().reason) << GetParam().what;
    std::string all;
    for (const auto& reason : judged.reasons) {
        all += reason + "\n";
    }
    EXPECT_NE(all.find(GetParam().says), std::string::npos) << GetParam().what << "\n" << all;
}

INSTANTIATE_TEST_SUITE_P(
    Gates, PlantedDefect,
    ::testing::Values(
        Planted{"nothing measured", Verdict::Inconclusive, "NothingMeasured",
                "nothing was measured", [](Status& s) { s.measurements.reset(); }},
        Planted{"a fault that did nothing", Verdict::Inconclusive, "TargetMissed", "Accepted",
                [](Status& s) {
                    s.evidence[0].hit = run::Hit::Accepted;
                    s.evidence[0].message = "";
                }},
        Planted{"a target somebody else took", Verdict::Inconclusive, "TargetMissed", "gone before",
                [](Status& s) {
                    s.evidence[0].hit = run::Hit::Missed;
                    s.evidence[0].message = "gone before";
                }},
        Planted{"one of two missed", Verdict::Inconclusive, "TargetMissed", "shop-web-2",
                [](Status& s) {
                    s.evidence.push_back(s.evidence[0]);
                    s.evidence[1].name = "shop-web-2";
                    s.evidence[1].hit = run::Hit::Deleting;
                }},
        Planted{"no target at all", Verdict::Inconclusive, "TargetMissed", "no target",
                [](Status& s) { s.evidence.clear(); }},
        Planted{"too few requests", Verdict::Inconclusive, "TooLittleTraffic", "49 requests",
                [](Status& s) { s.measurements->before.requests = 49; }},
        Planted{"a probe that is too slow", Verdict::Inconclusive, "TooLittleTraffic",
                "399 requests in 10 s before the fault, of 500",
                [](Status& s) { s.measurements->before.requests = 399; }},
        Planted{"a blind second", Verdict::Inconclusive, "ProbeBlind", "9 of 10 seconds during",
                [](Status& s) {
                    s.measurements->during.seconds = 9;
                    s.measurements->during.missingSeconds = 1;
                }},
        Planted{"blind for a part of the usual", Verdict::Inconclusive, "ProbeBlind",
                "7 of 9 seconds before",
                [](Status& s) {
                    s.measurements->before.seconds = 7;
                    s.measurements->before.missingSeconds = 2;
                }},
        Planted{"nothing seen after", Verdict::Inconclusive, "ProbeBlind",
                "before any request after", [](Status& s) { s.measurements->after = {}; }},
        Planted{"a probe that died", Verdict::Inconclusive, "ProbeFailed", "OOMKilled",
                [](Status& s) { s.probeProblem = "OOMKilled"; }}),
    [](const auto& one) { return one.param.reason + std::to_string(one.index); });

INSTANTIATE_TEST_SUITE_P(
    Assertions, PlantedDefect,
    ::testing::Values(
        Planted{"exactly at the limit", Verdict::Resilient, "AllHold", "1.00 % errors (5 of 500",
                [](Status& s) { s.measurements->during = phase(10, 5); }},
        Planted{"just over it", Verdict::Degraded, "WebErrors",
                "webErrorPercent 1 is broken during the fault: 1.20 % errors (6 of 500 requests, 6 "
                "Connect)",
                [](Status& s) { s.measurements->during = phase(10, 6); }},
        Planted{"a point over it", Verdict::Degraded, "WebErrors", "2.00 %",
                [](Status& s) { s.measurements->during = phase(10, 10); }},
        Planted{"more than a point over it", Verdict::Failed, "WebErrors", "2.20 %",
                [](Status& s) { s.measurements->during = phase(10, 11); }},
        Planted{"errors that stay", Verdict::Failed, "WebErrors", "broken after the fault",
                [](Status& s) { s.measurements->after = phase(10, 6); }},
        Planted{"a silent 2 percent", Verdict::Failed, "WebErrors", "2.00 %",
                [](Status& s) {
                    s.measurements->during = phase(10, 10);
                    s.measurements->after = phase(10, 10);
                }},
        Planted{"exactly in time", Verdict::Resilient, "AllHold", "60.0 s after the delete",
                [](Status& s) { s.measurements->wholeAfterDeleteMilliseconds = 60'000; }},
        Planted{"whole too late", Verdict::Degraded, "RestoredLate",
                "redundancyRestoredSeconds 60 is broken",
                [](Status& s) { s.measurements->wholeAfterDeleteMilliseconds = 60'001; }},
        Planted{"never whole", Verdict::Failed, "NotRestored", "2 of 3 pods ready",
                [](Status& s) {
                    s.measurements->wholeAfterDeleteMilliseconds.reset();
                    s.measurements->readyAtEnd = 2;
                    s.measurements->after = {};
                }},
        Planted{"the worst one names the verdict", Verdict::Failed, "WebErrors",
                "is broken: the tier",
                [](Status& s) {
                    s.measurements->wholeAfterDeleteMilliseconds = 90'000;
                    s.measurements->during = phase(10, 400);
                }}),
    [](const auto& one) { return one.param.reason + std::to_string(one.index); });

TEST(Verdict, WithoutExpectationsNothingIsProved) {
    auto spec = fake::usualSpec();
    spec.expectations = {};
    EXPECT_EQ(judge(spec, good()).verdict, Verdict::Inconclusive);
}

TEST(Verdict, NeverWholeFailsAlsoWhenOnlyErrorsWereAskedFor) {
    auto spec = fake::usualSpec();
    spec.expectations.redundancyRestoredSeconds.reset();
    EXPECT_EQ(judge(spec, good()).verdict, Verdict::Resilient);
    auto status = good();
    status.measurements->wholeAfterDeleteMilliseconds.reset();
    EXPECT_EQ(judge(spec, status).verdict, Verdict::Failed);
}

// Whatever is wrong, and however much of it: something more that is wrong never makes it look
// better.
TEST(Verdict, MoreDamageNeverLooksBetter) {
    // Inconclusive is not between the others: nothing is said then. It never turns into a pass.
    auto rank = [](Verdict verdict) {
        return verdict == Verdict::Inconclusive ? 9 : static_cast<int>(verdict);
    };
    const std::vector<std::function<void(Status&, int)>> damages{
        [](Status& s, int n) { s.measurements->during.failed += 5 * n; },
        [](Status& s, int n) { *s.measurements->wholeAfterDeleteMilliseconds += 9000 * n; },
        [](Status& s, int n) { s.measurements->during.longestGapMilliseconds += 700 * n; },
        [](Status& s, int) { s.measurements->wholeAfterDeleteMilliseconds.reset(); },
        [](Status& s, int) { s.evidence[0].hit = run::Hit::Missed; },
        [](Status& s, int) { s.probeProblem = "it ended"; },
        [](Status& s, int n) { s.measurements->during.missingSeconds += n; },
        [](Status& s, int) { s.measurements->before.requests = 3; }};
    auto spec = fake::usualSpec();
    spec.expectations.maxReadOutageSeconds = 2;
    std::mt19937_64 dice(11);
    for (int round = 0; round < 3000; ++round) {
        auto status = good();
        auto before = judge(spec, status).verdict;
        for (int step = 0; step < 3; ++step) {
            auto which = dice() % damages.size();
            bool gone = !status.measurements->wholeAfterDeleteMilliseconds;
            if (which == 1 && gone) {
                continue;
            }
            damages[which](status, static_cast<int>(dice() % 4));
            auto now = judge(spec, status).verdict;
            if (before != Verdict::Inconclusive) {
                EXPECT_GE(rank(now), rank(before)) << "damage " << which << " in round " << round;
            }
            EXPECT_FALSE(before != Verdict::Resilient && now == Verdict::Resilient);
            before = now;
        }
    }
}

}  // namespace
