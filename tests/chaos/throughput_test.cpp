// LoadRamp and QueueBurst through the run's state machine, from the spec to the report.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/fields.h"
#include "chaos/faults/strain.h"
#include "chaos/report/html.h"
#include "chaos/report/report.h"
#include "chaos/support/world.h"

namespace chaos::fake {
namespace {

using testing::Contains;
using testing::HasSubstr;

base::Json reportOf(const World& world) {
    EXPECT_EQ(api::fromJson<run::Status>(api::toJson(world.run.status)), world.run.status);
    return report::document({{"status", api::toJson(world.run.status)}});
}

// Steps of 10 s to 150, 250, 350 and 450 requests a second. `slowFrom`: a second of the ramp.
void setUpRamp(World& world, int64_t slowFrom, int64_t lateMs = 0) {
    world.run.spec.fault = {};
    world.run.spec.fault.type = "LoadRamp";
    world.run.spec.fault.ramp = {.stepRequestsPerSecond = 100, .steps = 4, .stepSeconds = 10};
    world.run.spec.expectations = {};
    world.run.spec.expectations.minRequestsPerSecond = 250;
    world.stepLasts = std::chrono::seconds(std::min<int64_t>(40, slowFrom + 10));
    world.stepLog = [=](base::WallTime start, int64_t seconds) {
        return series(seconds, 100, start, [&](probe::Second& second) {
            if (second.second >= slowFrom) {
                second.latency = {};
                second.latency.add(900ms, second.ok());
                second.lateMs = lateMs;
            }
        });
    };
    for (auto& one : world.pods) {
        one.createdAt = kStart - 1h;
    }
}

TEST(LoadRampRun, ReportsTheRateThatHeldAndTheTierAtItsCpuLimit) {
    World world;
    setUpRamp(world, 20);
    world.run.spec.load.cpuMillicores = 200;
    world.eachLook = [](World& w) {
        const bool late = w.run.status.intentAt && w.now > *w.run.status.intentAt + 22s;
        w.cpu = {{"shop-pg-0", "database", late ? 97 : 40, w.now},
                 {"shop-web-0", "web", 50, w.now},
                 {"shop-worker-0", "workers", 100, w.now}};
    };
    world.runToEnd();
    const auto& status = world.run.status;
    EXPECT_EQ(status.verdict, run::Verdict::Resilient) << status.reasons.at(0);
    ASSERT_TRUE(status.ramp);
    EXPECT_EQ(status.ramp->steps.size(), 3U);
    EXPECT_EQ(status.ramp->heldRequestsPerSecond, 250);
    EXPECT_EQ(status.ramp->firstTier, "Database");
    EXPECT_THAT(report::text(reportOf(world)), HasSubstr("Database: pod shop-pg-0 used 97 %"));
    EXPECT_THAT(report::html(reportOf(world)), HasSubstr("<td>step to 350 per second</td>"));
    EXPECT_THAT(base::dumpJson(probes::probePod(*world.stepPod)), HasSubstr("--step-seconds=10"));
    EXPECT_EQ(world.stepPod->cpuMillicores, 200);
}

TEST(LoadRampRun, FailsBelowTheExpectedRateAndDoesNotGuessATier) {
    World world;
    setUpRamp(world, 10);
    world.run.spec.expectations.maxErrorSeconds = 600;
    world.runToEnd();
    EXPECT_EQ(world.run.status.verdict, run::Verdict::Failed);
    EXPECT_THAT(world.run.status.reasons.at(0), HasSubstr("minRequestsPerSecond 250 is broken"));
    EXPECT_EQ(world.run.status.reason, "RateTooLow");
    EXPECT_EQ(world.run.status.ramp->firstTier, run::kUnknownTier);
    EXPECT_THAT(world.run.status.ramp->evidence, HasSubstr("could not be read"));
}

TEST(LoadRampRun, NamesNoTierIfEveryStepHolds) {
    World world;
    setUpRamp(world, 1000);
    world.runToEnd();
    EXPECT_EQ(world.run.status.ramp->heldRequestsPerSecond, 450);
    EXPECT_EQ(world.run.status.ramp->firstTier, "");
}

TEST(LoadRampRun, IsInconclusiveIfTheGeneratorFallsBehind) {
    World world;
    setUpRamp(world, 10, 400);
    world.runToEnd();
    EXPECT_EQ(world.run.status.verdict, run::Verdict::Inconclusive);
    EXPECT_EQ(world.run.status.reason, "RampIncomplete");
}

TEST(LoadRampRun, RefusesARateThatItNeverReaches) {
    World world;
    setUpRamp(world, 10);
    world.run.spec.expectations.minRequestsPerSecond = 451;
    world.runToEnd();
    EXPECT_EQ(world.run.status.reason, "Contradiction");
    EXPECT_FALSE(world.stepPod);
}

TEST(LoadRampSpec, BoundsTheTotalRate) {
    const auto spec = *base::parseJson(
        R"({"app":"shop","fault":{"type":"LoadRamp","ramp":{"stepRequestsPerSecond":1001}}})");
    api::Problem problem;
    api::Fields fields(spec, "spec", problem);
    api::ChaosExperimentSpec read;
    api::readChaosSpec(fields, read);
    EXPECT_THAT(problem.text(), HasSubstr("must be at most 10000"));
}

TEST(TierStrain, IgnoresPodsThatAnAutoscalerAdds) {
    run::Seen seen;
    seen.now = kStart + 20s;
    seen.pods = pods(2);
    for (auto& one : seen.pods) {
        one.ready = false;
        one.readyChangedAt = kStart + 10s;
    }
    seen.pods[0].createdAt = kStart + 10s;
    seen.pods[1].createdAt = kStart - 1h;
    std::vector<run::Strain> strains;
    faults::noteStrains(seen, kStart, strains);
    faults::noteStrains(seen, kStart, strains);
    ASSERT_EQ(strains.size(), 1U);
    EXPECT_EQ(strains[0].message, "pod shop-web-1 became unready");
}

TEST(TierStrain, NamesATierOnlyIfItsOrderAndTimeAreClear) {
    run::RampResult ramp;
    const auto first = [&] { return faults::firstToGiveWay(ramp, kStart, kStart + 30s).tier; };
    ramp.strains = {{"Cache", run::StrainKind::Restarted, kStart - 1min, kStart - 1min, "early"},
                    {"CDN", run::StrainKind::Restarted, kStart + 40s, kStart + 40s, "late"}};
    EXPECT_EQ(first(), run::kUnknownTier);
    ramp.strains.push_back({"Web", run::StrainKind::NotReady, kStart + 9s, kStart + 20s, "web"});
    ramp.strains.push_back(
        {"Database", run::StrainKind::Restarted, kStart + 4s, kStart + 4s, "db"});
    EXPECT_EQ(first(), "Database");
    ramp.strains.back().kind = run::StrainKind::CPULimit;
    EXPECT_EQ(first(), run::kUnknownTier);
}

TEST(TierStrain, CpuUseIsOfTheContainerClosestToItsLimit) {
    const auto metrics = *base::parseJson(R"({"items":[{"metadata":{"name":"a"},
        "timestamp":"2026-01-01T00:00:00Z","containers":[{"name":"x","usage":{"cpu":"2"}},
        {"name":"y","usage":{"cpu":"190000000n"}}]}]})");
    auto object = *base::parseJson(R"({"metadata":{"name":"a"},"spec":{"containers":[{"name":"x"},
        {"name":"y","resources":{"limits":{"cpu":"200m"}}}]}})");
    EXPECT_EQ(topology::cpuUseOf(object, metrics).value().percentOfLimit, 95);
    object["spec"]["containers"].erase(1);
    EXPECT_FALSE(topology::cpuUseOf(object, metrics));
}

void setUpBurst(World& world, const probe::BurstProgress& progress) {
    world.run.spec.fault.type = "QueueBurst";
    world.run.spec.fault.burst = {.queue = "orders", .messages = 100, .body = "$(QUEUE_URL)"};
    world.run.spec.expectations.backlogClearedSeconds = 30;
    world.app->queues = fake::parsedApp(R"({"spec":{
        "queue":{"queues":[{"name":"orders","brokerName":"Orders","maxLength":1000},{"name":"idle"}]},
        "workers":[{"name":"w","args":["w"],"queue":"orders"}]}})")
                            .queues;
    world.stepLasts = 20s;
    world.stepLog = [=](base::WallTime, int64_t) {
        return probe::parseSeries(probe::writeBurst(progress) + "\n");
    };
}

TEST(QueueBurstRun, ReportsTheTimeAndTheScaleUp) {
    World world;
    setUpBurst(world,
               {.published = 100, .waitingMilliseconds = 17750, .clearedMilliseconds = 18000});
    world.eachLook = [](World& w) {
        const bool late = w.run.status.intentAt && w.now > *w.run.status.intentAt + 8s;
        w.desired["workers"] = late ? 4 : 1;
    };
    world.runToEnd();
    EXPECT_EQ(world.run.status.verdict, run::Verdict::Resilient) << world.run.status.reasons.at(0);
    EXPECT_THAT(world.run.status.reasons,
                Contains(HasSubstr("cleared in 18.0 s; the workers were scaled from 1 to 4")));
    EXPECT_THAT(report::text(reportOf(world)), HasSubstr("1 before, at most 4"));
    const auto manifest = base::dumpJson(probes::probePod(*world.stepPod));
    EXPECT_THAT(manifest, HasSubstr("--burst-queue=Orders"));
    // Unescaped, the kubelet would put the broker's password into the message.
    EXPECT_THAT(manifest, HasSubstr("\"$$(QUEUE_URL)\""));
}

TEST(QueueBurstRun, IsJudgedOnlyByWhatWasRead) {
    const auto reasonFor = [](const probe::BurstProgress& progress) {
        World world;
        setUpBurst(world, progress);
        world.runToEnd();
        return world.run.status.reason;
    };
    EXPECT_EQ(reasonFor({.published = 100, .waitingMilliseconds = 60000}), "SlowWorkers");
    EXPECT_EQ(reasonFor({.published = 100, .waitingMilliseconds = 5000}), "BacklogNotRead");
    EXPECT_EQ(
        reasonFor({.published = 100, .waitingMilliseconds = 5000, .clearedMilliseconds = 40000}),
        "BacklogNotRead");
    EXPECT_EQ(reasonFor({.published = 50, .problem = "refused"}), "TargetMissed");
}

TEST(QueueBurstRun, IsRefusedBeforeAnythingIsPublished) {
    const auto reasonFor = [](const std::string& queue, int64_t messages) {
        World world;
        setUpBurst(world, {});
        world.run.spec.fault.burst->queue = queue;
        world.run.spec.fault.burst->messages = messages;
        world.runToEnd();
        EXPECT_FALSE(world.stepPod);
        return world.run.status.reason;
    };
    EXPECT_EQ(reasonFor("other", 1), "NoQueue");
    EXPECT_EQ(reasonFor("idle", 1), "NoWorkers");
    EXPECT_EQ(reasonFor("orders", 501), "TooManyMessages");
}

TEST(QueueBurstRun, PublishesOnceWhereverTheControllerCrashes) {
    for (int write = 0; write < 20; ++write) {
        World world;
        setUpBurst(world, {.published = 100, .clearedMilliseconds = 18000});
        world.crashAfterWrite = write;
        world.runToEnd();
        EXPECT_TRUE(world.over()) << write;
        EXPECT_EQ(world.stepPodsMade, 1) << write;
    }
}

}  // namespace
}  // namespace chaos::fake
