// Each path by which a fault could start at a time that nobody chose.
#include <gmock/gmock.h>

#include "chaos/support/hourly.h"

namespace chaos::fake {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

constexpr const char* kVeleroLabel =
    R"({"metadata": {"labels": {"velero.io/restore-name": "r1"}}})";
constexpr const char* kLongRun = R"({"experiment": {"safety": {"abortAfterSeconds": 86400}}})";

void expectUntouched(Hourly& test, const std::string& reason) {
    test.cluster.drive();
    EXPECT_EQ(test.cluster.podDeletes(), 0U);
    EXPECT_EQ(test.ofLastRun("/status/reason"), reason) << test.ofLastRun("/status/reasons/0");
}

TEST(StartTime, ATimeThatWasDueInAnIncidentIsSkipped) {
    Hourly test;
    test.setReady(false);
    test.runAt(1h);
    test.jumpTo(1h + 11min);
    test.setReady(true);
    test.settle();
    EXPECT_TRUE(test.cluster.runs().empty());
    test.runAt(2h);
    EXPECT_EQ(test.cluster.podDeletes(), 1U);
}

TEST(StartTime, AnEditDoesNotReachIntoThePast) {
    for (const char* edit :
         {R"({"spec": {"schedule": "28 * * * *"}})", R"({"spec": {"timeZone": "Asia/Kolkata"}})"}) {
        Hourly test;
        test.settle();
        test.jumpTo(31min);
        test.edit(edit);
        test.settle();
        EXPECT_TRUE(test.cluster.runs().empty()) << edit;
        test.jumpTo(91min);
        test.settle();
        EXPECT_EQ(test.cluster.podDeletes(), 1U) << edit;
    }
}

TEST(StartTime, ASuspensionThatTheControllerDidNotSeeIsNotCaughtUp) {
    Hourly test;
    test.settle();
    test.edit(R"({"spec": {"suspend": true}})");
    test.cluster.restartAfter(62min);
    test.edit(R"({"spec": {"suspend": false}})");
    test.settle();
    EXPECT_TRUE(test.cluster.runs().empty());
}

TEST(StartTime, AnEditOfTheExperimentLosesNoTime) {
    Hourly test;
    test.settle();
    test.jumpTo(61min);
    test.edit(R"({"spec": {"experiment": {"load": {"path": "/cart"}}}})");
    test.settle();
    EXPECT_EQ(test.cluster.podDeletes(), 1U);
}

TEST(StartTime, TheShortestDeadlineLeavesTimeForTheSteadyState) {
    Hourly test(
        R"({"startingDeadlineSeconds": 10, "experiment": {"steadyState": {"holdSeconds": 30}}})");
    test.runAt(1h);
    EXPECT_EQ(test.ofLastRun("/status/verdict"), "Resilient");
}

TEST(StartTime, ARunThatWaitsForAnotherMissesItsDeadline) {
    Hourly test;
    test.cluster.unattended = {"a"};
    test.cluster.server->put(kChaosRuns, {{"metadata", {{"namespace", "ns"}, {"name", "a"}}},
                                          {"spec", faultCase("PodKill").spec}});
    test.jumpTo(1h);
    test.driveToPhase("Pending");
    test.jumpTo(1h + 11min);
    test.cluster.server->drop(kChaosRuns, {"ns", "a"});
    expectUntouched(test, "TooLate");
}

TEST(StartTime, WhatForbidsARunStillDoesInTheSteadyState) {
    for (const auto& [edit, reason] : std::vector<std::pair<const char*, const char*>>{
             {R"({"spec": {"suspend": true}})", "Suspended"},
             {R"({"metadata": {"annotations": {"scalableapp.dev/pause": "true"}}})", "Suspended"},
             {kVeleroLabel, "Suspended"},
             {R"({"spec": {"schedule": "0 3 * * *"}})", "Rescheduled"},
             {R"({"spec": {"schedule": "never"}})", "InvalidSchedule"},
             {R"({"spec": {"cooldownSeconds": 7200}})", "CoolDown"},
             {R"({"spec": {"experiment": {"safety": {"dryRun": true}}}})", "DryRun"}}) {
        SCOPED_TRACE(edit);
        Hourly test;
        test.jumpTo(1h);
        test.driveToPhase("SteadyState");
        test.edit(edit);
        expectUntouched(test, reason);
    }
}

TEST(StartTime, QuietHoursThatBeginInTheSteadyStateEndTheRun) {
    Hourly test(R"({"quietHours": [{"from": "01:01", "to": "02:00"}]})");
    test.jumpTo(1h + 58s);
    test.driveToPhase("SteadyState");
    expectUntouched(test, "QuietHours");
}

TEST(StartTime, ABriefIncidentInTheSteadyStateRestartsTheCooldown) {
    Hourly test(R"({"cooldownSeconds": 600})");
    test.jumpTo(1h);
    test.driveToPhase("SteadyState");
    test.setReady(true);
    expectUntouched(test, "CoolDown");
}

TEST(StartTime, AnEditOfTheApplicationThatIsNotReconciledYetIsNoSteadyState) {
    Hourly test;
    test.jumpTo(1h);
    test.cluster.driveUntil([&] { return !test.ofLastRun("/status/probePodUID").empty(); });
    test.cluster.server->edit(kScalableApps, {"ns", "shop"},
                              [](base::Json& app) { app["status"]["observedGeneration"] = 0; });
    expectUntouched(test, "SteadyStateNotMet");
}

TEST(StartTime, AControllerThatWasDownAfterAnyWriteInjectsNothingLate) {
    int untouched = 0;
    for (int write = 1; write < 14; ++write) {
        Hourly test(kLongRun);
        test.jumpTo(1h);
        test.cluster.crashAfterWrite = write;
        test.cluster.driveUntilDead();
        const auto before = test.cluster.podDeletes();
        test.cluster.restartAfter(30min);
        test.cluster.drive();
        EXPECT_EQ(test.cluster.podDeletes(), before) << "after write " << write;
        untouched += before == 0 ? 1 : 0;
    }
    EXPECT_GT(untouched, 5);
    EXPECT_LT(untouched, 13) << "the writes have to reach past the injection";
}

TEST(StartTime, AnIntentIsNotCarriedOutInAnIncidentThatBeganSince) {
    Hourly test;
    test.jumpTo(1h);
    test.cluster.eachWrite = [&] {
        if (test.ofLastRun("/status/phase") == "Injecting") {
            test.setReady(false);
        }
    };
    expectUntouched(test, "Aborted");
    EXPECT_THAT(test.ofLastRun("/status/reasons/0"), HasSubstr("the application is not Ready"));
}

TEST(StartTime, TheRunOfAPausedExperimentWaits) {
    Hourly test(R"({"suspend": true})");
    test.cluster.experiment("kill", faultCase("PodKill").spec);
    test.driveToPhase("SteadyState");
    test.patch(kChaosExperiments, "kill",
               R"({"metadata": {"annotations": {"scalableapp.dev/pause": "true"}}})");
    test.cluster.drive(30);
    EXPECT_EQ(test.cluster.podDeletes(), 0U);
    test.patch(kChaosExperiments, "kill", R"({"metadata": {"annotations": null}})");
    test.cluster.drive();
    EXPECT_EQ(test.cluster.podDeletes(), 1U);
}

constexpr const char* kPauseIt =
    R"({"metadata": {"annotations": {"scalableapp.dev/pause": "true"}}})";

std::string ofRunNamed(const Hourly& test, const char* name, const std::string& field) {
    const auto found = test.cluster.server->find(kChaosRuns, {"ns", name});
    return base::textAt(found.value_or(base::Json::object()), "/status/" + field);
}

TEST(StartTime, APausedRunThatWaitsBlocksNobody) {
    for (const auto& [type, name] :
         {std::pair(kChaosExperiments, "b"), std::pair(kChaosRuns, "b-1")}) {
        Hourly test(R"({"suspend": true})");
        for (const char* experiment : {"a", "b", "c"}) {
            test.cluster.experiment(experiment, faultCase("PodKill").spec);
        }
        test.cluster.drive(2);
        test.patch(type, name, kPauseIt);
        test.cluster.drive(150);
        EXPECT_EQ(ofRunNamed(test, "b-1", "phase"), "Pending") << name;
        EXPECT_EQ(ofRunNamed(test, "c-1", "verdict"), "Resilient") << name;
    }
}

TEST(StartTime, ARunThatIsPausedInItsSteadyStateGivesWay) {
    Hourly test(R"({"suspend": true})");
    test.cluster.experiment("a", faultCase("PodKill").spec);
    test.driveToPhase("SteadyState");
    test.patch(kChaosExperiments, "a", kPauseIt);
    test.cluster.experiment("b", faultCase("PodKill").spec);
    test.cluster.drive(80);
    EXPECT_EQ(ofRunNamed(test, "a-1", "reason"), "Paused");
    EXPECT_EQ(ofRunNamed(test, "b-1", "verdict"), "Resilient");
    EXPECT_EQ(test.cluster.podDeletes(), 1U);
}

TEST(StartTime, ARunDoesNotOutwaitOneThatIsStuck) {
    Hourly test(R"({"suspend": true})");
    test.cluster.experiment("a", faultCase("PodKill").spec);
    test.driveToPhase("SteadyState");
    test.cluster.unattended = {"a-1"};
    test.cluster.experiment("b", faultCase("PodKill").spec);
    test.jumpTo(14min);
    test.cluster.drive(2);
    EXPECT_EQ(ofRunNamed(test, "b-1", "phase"), "Pending");
    test.jumpTo(16min);
    test.cluster.drive(2);
    EXPECT_EQ(ofRunNamed(test, "b-1", "reason"), "AnotherRunActive");
}

TEST(StartTime, ACorrectedExperimentStrikesOnlyAsCorrected) {
    Hourly test(R"({"suspend": true})");
    test.cluster.addApp("staging", 3, true);
    test.cluster.experiment("kill", faultCase("PodKill").spec);
    test.driveToPhase("SteadyState");
    test.patch(kChaosExperiments, "kill", R"({"spec": {"app": "staging"}})");
    test.cluster.drive();
    EXPECT_EQ(ofRunNamed(test, "kill-1", "reason"), "ExperimentChanged");
    EXPECT_THAT(test.cluster.deleted, testing::ElementsAre(StartsWith("staging-")));
}

TEST(StartTime, OnlyARunThatAUserCreatedNeedsNoOwner) {
    for (const auto& [patch, reason] : std::vector<std::pair<const char*, const char*>>{
             {R"({"spec": {"schedule": "hourly", "scheduledAt": "2026-01-01T00:00:00Z"}})",
              "NotOwned"},
             {R"({"spec": {"experiment": "gone", "generation": 1}})", "NotOwned"},
             {R"({"spec": {"schedule": "hourly", "scheduledAt": "2026-01-01T00:00:00Z"},
                  "metadata": {"ownerReferences": [{"kind": "ChaosSchedule", "name": "hourly",
                  "apiVersion": "scalableapp.dev/v1alpha1", "uid": "old", "controller": true}]}})",
              "NotOwned"},
             {kVeleroLabel, "RestoredFromBackup"},
             {"{}", "AllHold"}}) {
        Hourly test;
        base::Json object{{"metadata", {{"namespace", "ns"}, {"name", "copy"}}},
                          {"spec", faultCase("PodKill").spec}};
        object.merge_patch(base::parseJson(patch).value());
        test.cluster.server->put(kChaosRuns, object);
        test.cluster.drive();
        EXPECT_EQ(test.ofLastRun("/status/reason"), reason) << patch;
        EXPECT_EQ(test.cluster.podDeletes(), std::string(reason) == "AllHold" ? 1U : 0U) << patch;
    }
}

TEST(StartTime, ARestoredScheduleWaitsForAnEditOrForItsCommand) {
    for (const char* resume : {R"({"spec": {"failedRunsHistoryLimit": 5}})",
                               R"({"metadata": {"labels": {"velero.io/restore-name": null}}})"}) {
        Hourly test;
        test.edit(kVeleroLabel);
        test.runAt(1h);
        EXPECT_THAT(test.condition("Scheduled"), StartsWith("False RestoredFromBackup"));
        EXPECT_THAT(test.condition("Scheduled"),
                    HasSubstr("kubectl label -n ns chaosschedule hourly velero.io/restore-name-"));
        test.edit(resume);
        test.settle();
        EXPECT_TRUE(test.cluster.runs().empty()) << resume;
        test.runAt(2h);
        EXPECT_EQ(test.cluster.podDeletes(), 1U) << resume;
    }
}

TEST(StartTime, ARestoredExperimentRunsOnlyAfterAnEdit) {
    Hourly test(R"({"suspend": true})");
    test.cluster.experiment("kill", faultCase("PodKill").spec);
    test.patch(kChaosExperiments, "kill", kVeleroLabel);
    test.cluster.drive(5);
    EXPECT_TRUE(test.cluster.runs().empty());
    test.patch(kChaosExperiments, "kill", R"({"spec": {"runToken": "a"}})");
    test.cluster.drive();
    EXPECT_EQ(test.cluster.podDeletes(), 1U);
    // A second restore updates the experiment that exists.
    test.patch(
        kChaosExperiments, "kill",
        R"({"metadata": {"labels": {"velero.io/restore-name": "r2"}}, "spec": {"runToken": null}})");
    test.settle();
    EXPECT_EQ(test.cluster.runs().size(), 1U);
}

}  // namespace
}  // namespace chaos::fake
