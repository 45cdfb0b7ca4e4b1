// Each weakness is named, the same site without it has no finding, and neither has what only looks like it.
#include "chaos/findings/findings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/model/effect_kinds.h"
#include "chaos/probe/tallies.h"
#include "chaos/support/site.h"

namespace findings_test {
namespace {

using namespace chaos;
using namespace std::chrono_literals;
using fake::Site;
using probe::Outcome;
using std::chrono::seconds;

struct Weakness {
    const char* name;
    const char* finding;  // empty: it only looks like one
    const char* tier;
    std::function<void(Site&)> plant;
};

std::string reasonsOf(const std::vector<run::Finding>& all) {
    std::string out;
    for (const auto& finding : all) {
        out += (out.empty() ? "" : ", ") + finding.reason;
    }
    return out;
}

void eachSecond(Site& site, seconds from, seconds to,
                const std::function<void(probe::Second&)>& change) {
    site.traffic = [=, &site](probe::Second& second, const auto&) {
        if (const auto age = site.age(site.startOf(second)); age >= from && age < to) {
            change(second);
        }
    };
}

void slowDown(probe::Second& second, int64_t count, std::chrono::milliseconds others = 2ms) {
    second.latency = {};
    second.latency.add(others, second.ok() - count);
    second.latency.add(1700ms, count);
}

// The first `count` web pods are unready for ten seconds.
void makeUnready(Site& site, size_t count, bool exits, seconds after = 0s) {
    site.eachLook = [=, &site](auto&) {
        const auto age = site.age(site.now) - after;
        for (size_t i = 0; i < count && age >= 1s; ++i) {
            auto& pod = site.pods.at(i);
            pod.ready = age >= 11s;
            pod.readyChangedAt = site.run.status.intentAt.value() + after + (pod.ready ? 11s : 1s);
            pod.container.exitedAt = exits ? site.run.status.intentAt : std::nullopt;
            pod.container.exitCode = 1;
        }
    };
}

void loseSessions(probe::Second& second, int64_t rejected) {
    fake::fail(second, rejected, Outcome::Unexpected);
    second.tallies[probe::kLostSessions] = {1, 0};
}

const std::vector<Weakness>& weaknesses() {
    static const std::vector<Weakness> kAll{
        {"LostJobs", "JobsLost", "Workers",
         [](Site& site) { site.countOrders([] { return -37; }); }},
        {"DoubledOrders", "JobsDoneTwice", "Database",
         [](Site& site) { site.countOrders([] { return 2; }); }},
        {"NeverReconnects", "ClientDoesNotReconnect", "Database",
         [](Site& site) {
             site.failWhile([&](seconds age) { return age >= 0s && site.oldPods("web") > 0; });
         }},
        {"ANewPodHangs", "StuckUntilRestarted", "Web",
         [](Site& site) {
             site.failWhile([&](seconds age) { return age >= 3s && site.killed.size() < 2; }, 5);
         }},
        {"Exits", "CrashesWithoutServer", "Database",
         [](Site& site) { makeUnready(site, 3, true); }},
        {"HealthUsesDatabase", "HealthCheckNeedsServer", "Database",
         [](Site& site) { makeUnready(site, 3, false); }},
        {"OnePodMissesAProbe", "", "Database", [](Site& site) { makeUnready(site, 1, false); }},
        {"OverloadedLongAfterTheFault", "", "Database",
         [](Site& site) {
             site.failWhile([](seconds age) { return age >= 0s && age < 40s; }, 5);
             makeUnready(site, 3, false, 30s);
         }},
        {"ShedsLoadBesideTimeouts", "", "Web",
         [](Site& site) {
             eachSecond(site, 3s, 23s, [](probe::Second& second) {
                 fake::fail(second, 3, Outcome::Status5xx);
                 fake::fail(second, 3, Outcome::Timeout);
                 slowDown(second, 0, 300ms);
             });
         }},
        {"ReadyEarly", "ReadyTooEarly", "Web",
         [](Site& site) { site.failWhile([](seconds age) { return age >= 3s && age < 23s; }, 5); }},
        {"ErrorsOfTheKilledPod", "", "Web",
         [](Site& site) {
             site.failWhile([](seconds age) { return age >= 0s && age < 9s; }, 5, Outcome::Connect);
         }},
        {"OverloadedWithoutThePod", "", "Web",
         [](Site& site) {
             site.replacement = 20s;
             site.failWhile([](seconds age) { return age >= 0s && age < 28s; }, 5);
         }},
        {"SlowStart", "SlowWhenNew", "Web",
         [](Site& site) {
             eachSecond(site, 3s, 23s, [](probe::Second& second) { slowDown(second, 5); });
         }},
        {"EveryPodIsSlow", "", "Web",
         [](Site& site) {
             eachSecond(site, 3s, 23s, [](probe::Second& second) { slowDown(second, 5, 300ms); });
         }},
        {"RequestsPiledUpWithoutThePod", "", "Web",
         [](Site& site) {
             site.replacement = 20s;
             eachSecond(site, 5s, 40s, [&site](probe::Second& second) {
                 slowDown(second, 5, site.age(site.startOf(second)) < 20s ? 300ms : 2ms);
             });
         }},
        {"ASlowSiteVaries", "", "Web",
         [](Site& site) {
             eachSecond(site, -100s, 100s, [&site](probe::Second& second) {
                 const auto age = site.age(site.startOf(second));
                 const int64_t slower = age >= 3s && age < 23s ? 5 : 0;
                 second.latency = {};
                 second.latency.add(220ms, second.ok() - slower);
                 second.latency.add(650ms, slower);
             });
         }},
        {"OnlyItsFirstRequestsAreSlow", "", "Web",
         [](Site& site) {
             eachSecond(site, 3s, 6s, [](probe::Second& second) { slowDown(second, 20); });
         }},
        {"SomePagesAreAlwaysSlow", "", "Web",
         [](Site& site) {
             eachSecond(site, -100s, 100s, [](probe::Second& second) { slowDown(second, 5); });
         }},
        {"NoGracefulStop", "RequestsCutOffAtStop", "Web",
         [](Site& site) {
             eachSecond(site, 0s, 1s, [](probe::Second& second) {
                 second.tallies[probe::kCutOff] = {2, 0};
             });
         }},
        {"KilledWithoutGrace", "", "Web",
         [](Site& site) {
             site.run.spec.fault.graceSeconds = 1;
             eachSecond(site, 0s, 1s, [](probe::Second& second) {
                 second.tallies[probe::kCutOff] = {2, 0};
             });
         }},
        {"SessionsInMemory", "SessionsDieWithPod", "Web",
         [](Site& site) {
             eachSecond(site, 1s, 2s, [](probe::Second& second) { loseSessions(second, 1); });
         }},
        {"EverybodyIsRejected", "", "Web",
         [](Site& site) {
             eachSecond(site, 1s, 3s, [](probe::Second& second) { loseSessions(second, 20); });
         }},
        {"SessionsFailWithTheirStore", "", "Database", [](Site& site) {
             eachSecond(site, 1s, 2s, [](probe::Second& second) { loseSessions(second, 1); });
         }}};
    return kAll;
}

class FrailSite : public testing::TestWithParam<Weakness> {
  protected:
    static void aim(Site& site) {
        site.run.spec.target.tier = GetParam().tier;
        site.run.spec.target.role = site.run.spec.target.tier == "Database" ? "Primary" : "";
    }
};

TEST_P(FrailSite, IsNamedAndTheHealthyOneIsNot) {
    Site healthy;
    aim(healthy);
    EXPECT_EQ(healthy.outcome(), "Resilient AllHold");
    Site site;
    aim(site);
    GetParam().plant(site);
    const auto outcome = site.outcome();
    EXPECT_THAT(outcome, testing::Not(testing::StartsWith("Inconclusive")));
    EXPECT_EQ(reasonsOf(site.run.status.findings), GetParam().finding) << outcome;
}

INSTANTIATE_TEST_SUITE_P(Each, FrailSite, testing::ValuesIn(weaknesses()),
                         [](const auto& test) { return test.param.name; });

TEST(Findings, FailARunOnlyOnRequest) {
    for (const bool fails : {false, true}) {
        Site site;
        site.run.spec.expectations.noFindings = fails;
        makeUnready(site, 3, true);
        EXPECT_EQ(site.outcome(), fails ? "Failed HasFindings, CrashesWithoutServer"
                                        : "Resilient AllHold, CrashesWithoutServer");
        const auto& finding = site.run.status.findings.at(0);
        EXPECT_EQ(finding.evidence,
                  "pod shop-web-0 crashed with exit code 1 during the fault of Database, and so "
                  "did 2 more");
        EXPECT_EQ(finding.link, "docs/findings.md#crasheswithoutserver");
    }
}

TEST(Findings, StickySessionsOnAnotherPodAreACaveat) {
    Site site;
    site.targetWebPod();
    site.app->stickyClients = true;
    site.addJourney(
        R"({"name": "a", "login": [{"name": "in", "path": "/in"}], "steps": [{"name": "me", "path": "/me"}]})");
    EXPECT_EQ(site.outcome(), "Resilient AllHold");
    EXPECT_THAT(site.run.status.caveats,
                testing::ElementsAre(testing::HasSubstr("sessions may have been on a web pod")));
}

// For faults that the World does not carry out: one that lasts from 20 s to 80 s of a series of 100 s.
class LastingFault : public testing::Test {
  protected:
    void use(const char* type, const char* effect) {
        spec.fault.type = type;
        status.steadySince = fake::kStart;
        status.intentAt = fake::kStart + 19s;
        status.observedUntil = fake::kStart + 100s;
        status.effects = {{effect, "step", "", run::EffectState::Reverted, fake::kStart + 20s,
                           fake::kStart + 80s}};
    }
    void disturbTwin(const char* effect) {
        use("Dependency", effects::kRelayPod);
        spec.fault.dependency = api::ChaosDependency{.name = "Cache", .effect = effect};
        status.twinPodUid = "twin";
    }
    std::string found(const std::function<void(probe::Second&)>& change = {}) {
        const auto series = fake::series(100, 50, fake::kStart, change);
        return reasonsOf(findings::withNewFindings(
            {}, {spec, status, *faults::named(spec.fault.type), app, series}));
    }
    static std::function<void(probe::Second&)> timeouts(int64_t from, int64_t to,
                                                        int64_t every = 1) {
        return [=](probe::Second& second) {
            if (second.second >= from && second.second < to && second.second % every == 0) {
                fake::fail(second, 10, Outcome::Timeout);
            }
        };
    }

    api::ChaosExperimentSpec spec = fake::usualSpec();
    run::Status status;
    topology::App app = fake::usualApp();
};

TEST_F(LastingFault, ShowsAMissingTimeoutButNoCircuitBreaker) {
    disturbTwin("Silence");
    EXPECT_EQ(found(), "");
    EXPECT_EQ(found(timeouts(20, 80)), "MissingTimeout");
    EXPECT_EQ(found(timeouts(20, 30)), "") << "the breaker has opened";
    EXPECT_EQ(found(timeouts(20, 80, 10)), "") << "it lets a request through now and then";
}

TEST_F(LastingFault, BlamesTheHealthCheckOnlyIfRequestsDoNotHang) {
    disturbTwin("Silence");
    status.podChanges = {{.name = "twin", .unreadyAt = fake::kStart + 30s}};
    EXPECT_EQ(found(), "HealthCheckNeedsServer");
    EXPECT_EQ(found(timeouts(20, 80)), "MissingTimeout");
    status.podChanges[0].exitedAt = fake::kStart + 79s;
    EXPECT_EQ(found(), "HealthCheckNeedsServer")
        << "the liveness probe ended it, which is no crash";
    disturbTwin("Delay");
    EXPECT_EQ(found(), "");
}

TEST_F(LastingFault, ShowsNothingThatRestsOnTimingIfTheRunItselfWasStarved) {
    disturbTwin("Silence");
    status.podChanges = {{.name = "twin", .unreadyAt = fake::kStart + 30s}};
    status.measurements.emplace();
    ASSERT_EQ(found(), "HealthCheckNeedsServer");
    status.gaps = {{.from = fake::kStart + 25s, .to = fake::kStart + 60s}};
    EXPECT_EQ(found(), "");
}

TEST_F(LastingFault, BlamesNoClientForATwinThatStaysBrokenWhileTheRunIsStarved) {
    disturbTwin("Reset");
    status.observedUntil = fake::kStart + 160s;
    status.measurements.emplace();
    status.recovery = run::Recovery{.since = fake::kStart + 80s};
    status.recovery->harm.emplace_back();
    ASSERT_EQ(found(), "ClientDoesNotReconnect");
    status.gaps = {{.from = fake::kStart + 100s, .to = fake::kStart + 150s}};
    EXPECT_EQ(found(), "");
}

TEST_F(LastingFault, ShowsAStampedeOnlyIfItBeginsWithTheFlush) {
    use("CacheFlush", effects::kFlushPod);
    const auto piledUpAt = [](int64_t when) {
        return [=](probe::Second& second) {
            second.tallies[probe::kPiledUp] = {second.second == when ? 9 : 0, 0};
        };
    };
    EXPECT_EQ(found(piledUpAt(19)), "CacheStampede");
    EXPECT_EQ(found(piledUpAt(40)), "");
    EXPECT_EQ(found(timeouts(19, 22)), "") << "everybody waits for one slow rebuild";
}

TEST_F(LastingFault, ShowsACpuLimitOnlyInTheTierThatGaveWay) {
    use("LoadRamp", effects::kLoadPod);
    auto& ramp = status.ramp.emplace();
    ramp.steps = {{.requestsPerSecond = 80}};
    ramp.strains = {{.tier = "Web",
                     .kind = run::StrainKind::CPULimit,
                     .message = "pod a used 99 % of its CPU limit"}};
    EXPECT_EQ(found(), "") << "every step held";
    ramp.firstTier = "Database";
    EXPECT_EQ(found(), "");
    ramp.firstTier = "Web";
    EXPECT_EQ(found(), "CPULimit");
}

}  // namespace
}  // namespace findings_test
