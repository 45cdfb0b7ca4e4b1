// A run is not Resilient unless the application works again at its end, and repairs it if it may.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>

#include "chaos/support/site.h"

namespace recovery_test {
namespace {

using namespace chaos;
using namespace std::chrono_literals;
using fake::Site;
using std::chrono::seconds;
using testing::HasSubstr;

constexpr const char* kResilient = "Resilient AllHold";

void neverReconnects(Site& site) {
    site.failWhile([&](seconds age) { return age >= 0s && site.oldPods("web") > 0; });
}

TEST(LastingHarm, AHealthyRunIsNoLongerAndReplacesNothing) {
    Site site;
    EXPECT_EQ(site.outcome(), kResilient);
    EXPECT_EQ(site.killed.size(), 1U);
    EXPECT_LE(site.age(site.run.status.observedUntil.value()), 18s);
}

TEST(LastingHarm, FailsTheRunWhateverItExpects) {
    Site site;
    site.run.spec.expectations = {};
    site.run.spec.expectations.redundancyRestoredSeconds = 60;
    site.run.spec.safety.replaceBrokenPods = false;
    neverReconnects(site);
    EXPECT_EQ(site.outcome(), "Failed NotRecovered");
    EXPECT_THAT(site.run.status.reasons.at(0), HasSubstr("kubectl scalableapp restart shop"));
    EXPECT_TRUE(site.run.status.recovery.value().harmRemains);
    EXPECT_EQ(site.killed.size(), 1U);
    EXPECT_GE(site.run.status.observedUntil, site.run.status.abortAt) << "its only limit";
}

TEST(LastingHarm, ABackOffOrAnOpenBreakerIsNone) {
    for (const auto lasts : {20s, 65s, 140s}) {
        Site site;
        site.run.spec.expectations.maxErrorSeconds = 150;
        site.failWhile([=](seconds age) { return age >= 0s && age < lasts; });
        EXPECT_EQ(site.outcome(), kResilient) << lasts.count();
        EXPECT_EQ(site.killed.size(), 1U);
    }
}

TEST(LastingHarm, ErrorsThatEndAfterTheLimitBreakOnlyThatLimit) {
    Site site;
    site.failWhile([](seconds age) { return age >= 0s && age < 62s; });
    EXPECT_EQ(site.outcome(), "Failed ErrorsLasted");
    EXPECT_EQ(site.killed.size(), 1U);
}

// Each request fails with the probability that `share` gives for its age.
void failAtRandom(Site& site, unsigned seed, const std::function<double(seconds)>& share) {
    site.traffic = [&site, share, random = std::mt19937(seed)](probe::Second& second,
                                                               const auto&) mutable {
        std::binomial_distribution<int64_t> failures(second.sent,
                                                     share(site.age(site.startOf(second))));
        fake::fail(second, failures(random), probe::Outcome::Status5xx);
    };
}

TEST(LastingHarm, ASitesUsualErrorsAreNone) {
    for (unsigned seed = 0; seed < 30; ++seed) {
        Site site;
        site.run.spec.steadyState.webErrorPercent = 10;
        site.run.spec.expectations = {};
        site.run.spec.expectations.peakErrorPercent = 50;
        failAtRandom(site, seed, [=](seconds) { return seed % 2 == 0 ? 0.04 : 0.003; });
        EXPECT_EQ(site.outcome(), kResilient) << seed;
    }
}

// Without a load balancer it gets only its share of the new connections: one request in a hundred.
TEST(LastingHarm, OneBrokenPodOfTwentyIs) {
    for (unsigned seed = 0; seed < 10; ++seed) {
        Site site(20);
        site.run.spec.safety.replaceBrokenPods = false;
        failAtRandom(site, seed, [](seconds age) { return age >= 0s ? 0.01 : 0; });
        EXPECT_EQ(site.outcome(), "Failed NotRecovered") << seed;
    }
}

TEST(LastingHarm, OfOneJourneyIsNotHiddenByTheUsualErrorsOfAnother) {
    Site site;
    site.run.spec.steadyState.webErrorPercent = 30;
    site.run.spec.safety.replaceBrokenPods = false;
    site.addJourney(R"({"name": "pay", "steps": [{"name": "post", "path": "/pay"}]})");
    site.traffic = [&](probe::Second& second, const auto&) {
        const int64_t broken = site.age(site.startOf(second)) >= 0s ? 1 : 0;
        fake::fail(second, 10 + broken, probe::Outcome::Status5xx);
        second.tallies["pay"] = {1, broken};
    };
    EXPECT_EQ(site.outcome(), "Failed NotRecovered");
    EXPECT_THAT(site.run.status.reasons.at(0), HasSubstr("journeys pay failed"));
}

TEST(LastingHarm, OfTheLedgerIsTheServersSoNoPodIsReplaced) {
    Site site;
    site.run.spec.load.writesPerSecond = 20;
    neverReconnects(site);
    site.ledger = [&](probe::Series& log, const auto&) {
        for (auto& second : log.seconds) {
            if (site.age(log.startOf(second)) >= 0s) {
                fake::fail(second, second.sent, probe::Outcome::Refused);
            }
        }
    };
    EXPECT_EQ(site.outcome(), "Failed NotRecovered");
    EXPECT_THAT(site.run.status.reasons.at(0), HasSubstr("writes of the ledger failed"));
    EXPECT_EQ(site.killed.size(), 1U);
}

TEST(LastingHarm, IsNotKnownIfTheTimeLimitComesTooSoon) {
    Site site;
    site.run.spec.expectations.maxErrorSeconds = 600;
    site.run.spec.safety.abortAfterSeconds = 45;
    site.run.spec.steadyState.holdSeconds = 5;
    site.replacement = 25s;
    neverReconnects(site);
    EXPECT_EQ(site.outcome(), "Inconclusive RecoveryNotSeen");
}

// The number of jobs that wait, by the age of the fault.
void withBacklog(Site& site, const std::function<int64_t(seconds)>& jobs) {
    site.eachLook = [&site, jobs](auto&) { site.app->backlogs["mail"] = jobs(site.age(site.now)); };
}

TEST(LastingHarm, ABacklogThatDrainsOrOneLongJobIsNone) {
    Site drains;
    withBacklog(drains, [](seconds age) {
        return age < 0s ? 0 : age < 25s ? 20 * age.count() : 525 - age.count();
    });
    EXPECT_EQ(drains.outcome(), kResilient);
    Site longJob;
    withBacklog(longJob, [](seconds age) { return age < 2s ? 0 : 1; });
    EXPECT_EQ(longJob.outcome(), kResilient);
}

TEST(LastingHarm, ABacklogThatCannotBeJudgedIsACaveat) {
    Site behind;
    withBacklog(behind, [&](seconds) { return (behind.now - fake::kStart) / 1s; });
    EXPECT_EQ(behind.outcome(), kResilient);
    EXPECT_THAT(behind.run.status.caveats, testing::Contains(HasSubstr("grew before the fault")));
    Site unseen;
    unseen.app->backlogs["mail"] = std::nullopt;
    EXPECT_EQ(unseen.outcome(), kResilient);
    EXPECT_THAT(unseen.run.status.caveats, testing::Contains(HasSubstr("reported no backlog")));
}

TEST(LastingHarm, OfARareJourneyIsSeenAndNotCalledRepaired) {
    for (const int64_t every : {15, 30}) {
        Site site;
        site.run.spec.expectations = {};
        site.run.spec.expectations.webErrorPercent = 1;
        site.addJourney(R"({"name": "pay", "steps": [{"name": "post", "path": "/pay"}]})");
        site.traffic = [&](probe::Second& second, const auto&) {
            const int64_t broken = site.age(site.startOf(second)) >= 0s ? 1 : 0;
            if (second.second % every == 5 || second.second == 20) {
                fake::fail(second, broken, probe::Outcome::Status5xx);
                second.tallies["pay"] = {1, broken};
            }
        };
        EXPECT_EQ(site.outcome(), "Failed NotRecovered") << every;
        EXPECT_TRUE(site.run.status.recovery.value().harmRemains) << every;
    }
}

TEST(LastingHarm, RareUsualErrorsAreNoneEvenIfTheSteadyStateHadNone) {
    for (unsigned seed = 0; seed < 40; ++seed) {
        Site site(12);
        site.run.spec.steadyState.webErrorPercent = 1;
        site.run.spec.expectations = {};
        site.run.spec.expectations.maxReadOutageSeconds = 30;
        failAtRandom(site, seed, [](seconds age) { return age < 0s ? 0 : 0.005; });
        EXPECT_EQ(site.outcome(), kResilient) << seed;
    }
}

TEST(LastingHarm, SlowWorkersAreNoneEvenIfTheirBacklogIsReportedLate) {
    Site site;
    withBacklog(site, [&](seconds) {
        return std::max<int64_t>(0, (site.now - fake::kStart) / 5s * 10 - 10);
    });
    EXPECT_EQ(site.outcome(), kResilient);
}

TEST(LastingHarm, JobsThatNobodyTakesAreEvenIfNoMoreArrive) {
    Site site;
    withBacklog(site,
                [&](seconds age) { return age < 0s || site.oldPods("workers") < 2 ? 0 : 500; });
    EXPECT_EQ(site.outcome(), "Failed NotRecovered, WorkerDoesNotReconnect");
}

TEST(Repair, ReplacesOnlyAnUnreadyPodAndNoEvictedOne) {
    for (const bool evicted : {true, false}) {
        Site site(8);
        site.eachLook = [&](auto&) {
            if (auto& pod = site.pods.front(); site.age(site.now) == 1s) {
                pod.ready = false;
                pod.readyChangedAt = site.now;
                pod.isFinished = evicted;
            }
        };
        EXPECT_THAT(site.outcome(),
                    testing::StartsWith(evicted ? kResilient : "Failed NotRecovered"));
        EXPECT_EQ(site.oldPods("web"), evicted ? 8 : 7);
    }
}

TEST(Repair, DeletesTheOnlyWebPodOnlyIfItServesAlmostNothing) {
    for (const int64_t failing : {1, 50}) {
        Site site(1);
        site.failWhile([&](seconds age) { return age >= 0s && site.oldPods("web") > 0; }, failing);
        site.runToEnd();
        EXPECT_EQ(site.oldPods("web"), failing == 50 ? 0 : 1);
    }
}

TEST(Repair, OfWorkersThatDoNotComeBackLeavesHarm) {
    Site site;
    site.app->hasOtherWorkers = true;
    site.countOrders([] { return -200; });
    site.eachLook = [&](auto&) { site.replacement = site.killed.empty() ? 3000ms : 0ms; };
    EXPECT_THAT(site.outcome(), testing::StartsWith("Failed NotRecovered"));
    EXPECT_TRUE(site.run.status.recovery.value().harmRemains);
}

TEST(Repair, ReplacesTheWebPodsOneAtATime) {
    Site site;
    neverReconnects(site);
    int64_t fewest = 3;
    site.eachLook = [&](auto&) {
        fewest = std::min(fewest, topology::readyCount(topology::ofTier(site.pods, "web")));
    };
    EXPECT_EQ(site.outcome(), "Failed NotRecovered, ClientDoesNotReconnect");
    EXPECT_THAT(site.run.status.reasons.at(0), HasSubstr("replacing 3 web pods helped"));
    EXPECT_FALSE(site.run.status.recovery.value().harmRemains);
    EXPECT_EQ(fewest, 2);
    EXPECT_EQ(site.oldPods("workers"), 2);
    EXPECT_EQ(api::fromJson<run::Status>(api::toJson(site.run.status)), site.run.status);
}

TEST(Repair, ReplacesOnlyTheWorkersThatTakeNoJobs) {
    Site site;
    withBacklog(site, [&](seconds age) {
        return age < 0s || site.oldPods("workers") < 2 ? 0 : age.count();
    });
    EXPECT_EQ(site.outcome(), "Failed NotRecovered, WorkerDoesNotReconnect");
    EXPECT_EQ(site.oldPods("workers"), 0);
    EXPECT_EQ(site.oldPods("web"), 3);
}

TEST(Repair, ThatDoesNotHelpNamesNothing) {
    Site site;
    site.failWhile([](seconds age) { return age >= 0s; });
    EXPECT_EQ(site.outcome(), "Failed NotRecovered");
    EXPECT_THAT(site.run.status.reasons.at(0), HasSubstr("did not help"));
    EXPECT_TRUE(site.run.status.recovery.value().harmRemains);
}

TEST(Repair, StopsAtAReplacementThatDoesNotBecomeReady) {
    Site site;
    neverReconnects(site);
    site.eachLook = [&](auto&) { site.replacement = site.killed.empty() ? 3000ms : 0ms; };
    EXPECT_EQ(site.outcome(), "Failed NotRecovered");
    EXPECT_EQ(site.oldPods("web"), 2);
    EXPECT_TRUE(site.run.status.recovery.value().harmRemains);
}

TEST(Repair, KeepsTheOldPodsIfOnlyANewOneIsBroken) {
    Site site;
    site.targetWebPod();
    site.failWhile([](seconds age) { return age >= 3s; }, 15);
    EXPECT_EQ(site.outcome(), "Failed NotRecovered");
    EXPECT_EQ(site.oldPods("web"), 2);
}

TEST(Repair, EndsWithAnAbortOrWithoutTheOptIn) {
    for (const bool aborts : {true, false}) {
        Site site;
        neverReconnects(site);
        site.eachLook = [&](auto&) {
            if (site.killed.size() == 2) {
                site.run.abort = aborts ? "by hand" : "";
                site.app->optedIn = aborts;
            }
        };
        site.runToEnd();
        EXPECT_EQ(site.killed.size(), 2U);
        EXPECT_TRUE(site.run.status.recovery.value().harmRemains);
    }
}

TEST(Repair, FollowsAnAbortForTooManyErrors) {
    Site site;
    site.run.spec.safety.abortErrorPercent = 50;
    neverReconnects(site);
    EXPECT_EQ(site.outcome(), "Failed TooManyErrors, ClientDoesNotReconnect");
    EXPECT_EQ(site.run.status.grades.at(0), run::Grade::Broken);
    EXPECT_FALSE(site.run.status.recovery.value().harmRemains);
}

TEST(Repair, DeletesNoPodTwiceWhereverTheProcessDies) {
    Site whole;
    neverReconnects(whole);
    const auto expected = whole.outcome();
    for (int write = 0; write < whole.writes; ++write) {
        Site site;
        neverReconnects(site);
        site.crashAfterWrite = write;
        site.downFor = 500ms;
        EXPECT_EQ(site.outcome(), expected) << write;
        EXPECT_EQ(site.killed.size(), 4U) << write;
    }
}

TEST(ClosingCheckOfARun, PassesAfterTheLoadHasStopped) {
    Site site;
    site.countOrders([&] { return site.now < site.loadStoppedAt.value() + 30s ? -40 : 0; });
    EXPECT_EQ(site.outcome(), kResilient);
    EXPECT_GE(site.loadStoppedAt, site.run.status.recovery.value().measuredAt);
    EXPECT_THAT(site.run.status.reasons, testing::Contains(HasSubstr("closing check books holds")));
}

TEST(ClosingCheckOfARun, AllowsForOrdersThatFailedAndWereStored) {
    for (const int64_t stored : {0, 4, 5}) {
        Site site;
        site.countOrders([=] { return stored - 4; });
        site.traffic = [](probe::Second& second, const auto&) {
            second.tallies["order"] =
                second.tallies["order/post"] = {10, second.second == 16 ? 4 : 0};
        };
        EXPECT_EQ(site.outcome(),
                  stored <= 4 ? kResilient : "Failed ClosingCheckFailed, JobsDoneTwice");
    }
}

TEST(ClosingCheckOfARun, ThatNeverReportsIsNoSuccess) {
    Site site;
    site.countOrders([] { return 0; });
    site.closing = nullptr;
    EXPECT_EQ(site.outcome(), "Inconclusive ClosingCheckUnknown");
}

TEST(ClosingCheckOfARun, CallsNoJobLostWhileTheCountStillRises) {
    Site site;
    site.countOrders([&] { return (site.now - site.loadStoppedAt.value()) / 1s - 200; });
    EXPECT_EQ(site.outcome(), "Failed ClosingCheckFailed");
}

TEST(ClosingCheckOfARun, FindsDeadWorkersWhoseBacklogIsNotKnown) {
    Site site;
    site.app->hasOtherWorkers = true;
    site.countOrders([&] { return site.oldPods("workers") == 2 ? -200 : 0; });
    EXPECT_EQ(site.outcome(), "Failed NotRecovered, WorkerDoesNotReconnect");
}

void rollAllWebPods(Site& site) {
    site.targetWebPod();
    site.run.spec.target.count = site.run.spec.safety.maxTargets = 3;
    site.run.spec.fault.oneAtATime = true;
}

TEST(OneAtATime, ReplacesEveryTargetWithoutGoingBelowAllButOne) {
    Site site;
    rollAllWebPods(site);
    EXPECT_EQ(site.outcome(), kResilient);
    EXPECT_EQ(site.oldPods("web"), 0);
    EXPECT_EQ(site.run.status.readyLowest, 2);
}

TEST(OneAtATime, LeavesTheOtherPodsAloneIfNewOnesAreBroken) {
    Site site;
    rollAllWebPods(site);
    site.failWhile([](seconds age) { return age >= 3s; }, 5);
    EXPECT_EQ(site.outcome(), "Failed NotRecovered");
    EXPECT_EQ(site.oldPods("web"), 2);
}

}  // namespace
}  // namespace recovery_test
