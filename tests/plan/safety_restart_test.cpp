// Servers and poolers restart by themselves for a safety fix, and for nothing else.
#include "plan/safety_restart.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "plan/common/annotations.h"
#include "plan/common/image_tag.h"
#include "plan/objects.h"
#include "plan/simulation.h"
#include "plan/stateful/kept_template.h"

namespace {

using base::Json;
using plan::RestartTurn;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// An application whose servers the previous release made, just after the operator's upgrade.
class SafetyRestart : public testing::Test {
  protected:
    explicit SafetyRestart(
        const char* spec = R"({"database":{"replicas":1,"pooler":{}},"bucket":{}})")
        : cluster_(plan_test::app(R"({"image":"shop:1"})", spec)) {
        auto& environment = cluster_.seen.environment;
        environment.patroniImage = "patroni:old";
        environment.bucketImage = "bucket:old";
        settle();
        EXPECT_EQ(plan_test::condition(cluster_.last, "Ready")->status, api::kTrue);
        for (auto& child : cluster_.seen.children) {
            if (const auto hash = plan::annotationOf(child, kHash); !hash.empty()) {
                child["metadata"]["annotations"][kHash] = "0.8.0" + hash.substr(hash.find('/'));
            }
        }
        environment.patroniImage = "patroni:new";
        environment.bucketImage = "bucket:new";
        environment.safetyFixes = {{.tier = "pooler", .release = "0.9", .harm = "it mixes rows"},
                                   {.tier = "database", .release = "0.9", .harm = "it loses rows"},
                                   {.tier = "bucket", .release = "0.8", .harm = "fixed earlier"}};
        settle();
    }

    // Unlike Simulation::settle(), this remembers the whole status, which a switchover needs.
    void settle() {
        for (int idle = 0, steps = 0; idle < 3 && steps < 100; ++steps) {
            idle = step() ? 0 : idle + 1;
        }
    }

    bool step() {
        const auto before = reason();
        cluster_.pass(std::chrono::seconds(1));
        const bool changed = cluster_.step();
        plan_test::remember(cluster_.app, cluster_.last);
        for (const auto& request : cluster_.last.annotations) {
            if (request.annotation == plan::kRestartRequested) {
                EXPECT_EQ(before, plan::kSafetyRestartRunning) << "the record comes first";
                requests_.push_back(request.name);
            }
        }
        return changed || before != reason();
    }

    void turn(RestartTurn turn) {
        cluster_.seen.environment.restartTurn = turn;
        settle();
    }

    std::string reason() const {
        const auto* found =
            api::findCondition(cluster_.app.status.conditions, plan::kSafetyFixPending);
        return found == nullptr ? "" : found->reason;
    }

    std::string message(const char* type = plan::kSafetyFixPending) const {
        const auto* found = api::findCondition(cluster_.app.status.conditions, type);
        return found == nullptr ? "" : found->message;
    }

    std::string podsOf(const char* tier) {
        std::string out;
        for (const auto* pod : cluster_.pods(tier)) {
            out += base::dumpJson(pod->at("spec"));
        }
        return out;
    }

    static constexpr const char* kHash = "scalableapp.dev/template-hash";
    plan_test::Simulation cluster_;
    std::vector<std::string> requests_;
};

TEST_F(SafetyRestart, TakesTheDatabaseThenItsPoolerAndLeavesOtherChangesPending) {
    EXPECT_EQ(reason(), plan::kSafetyRestartQueued);
    EXPECT_THAT(message(), HasSubstr("database: a safety fix is missing (it loses rows)"));
    EXPECT_THAT(requests_, IsEmpty());
    turn(RestartTurn::Granted);
    EXPECT_THAT(requests_, ElementsAre("shop-pg", "shop-pooler"));
    EXPECT_EQ(reason(), "");
    for (const char* tier : {"database", "pooler"}) {
        EXPECT_THAT(podsOf(tier), testing::AllOf(HasSubstr("patroni:new"),
                                                 testing::Not(HasSubstr("patroni:old"))));
    }
    EXPECT_THAT(podsOf("bucket"), HasSubstr("bucket:old"));
    EXPECT_THAT(message("RestartPending"), testing::StartsWith("bucket: "));
}

TEST_F(SafetyRestart, FindsAPoolerThatWasEditedWhileItHadTheOldBundle) {
    cluster_.app.database->pooler->maxClientConnections += 1;
    settle();
    turn(RestartTurn::Granted);
    EXPECT_THAT(requests_, ElementsAre("shop-pg", "shop-pooler"));
}

TEST_F(SafetyRestart, IsLeftToATeamThatHasItsOwnWindow) {
    turn(RestartTurn::Manual);
    EXPECT_EQ(reason(), "SafetyRestartManual");
    EXPECT_THAT(message(), HasSubstr("kubectl scalableapp restart shop -n ns --pending"));
    for (const auto& [kind, name] :
         {std::pair{"StatefulSet", "shop-pg"}, {"Deployment", "shop-pooler"}}) {
        EXPECT_NE(reason(), "");
        (*cluster_.find(kind, name))["metadata"]["annotations"][plan::kRestartRequested] = "now";
        settle();
    }
    EXPECT_EQ(reason(), "");
    EXPECT_THAT(requests_, IsEmpty());
}

TEST_F(SafetyRestart, WaitsWhileAnotherHasFailed) {
    turn(RestartTurn::Halted);
    EXPECT_EQ(reason(), plan::kSafetyRestartsHalted);
    EXPECT_THAT(requests_, IsEmpty());
}

TEST_F(SafetyRestart, WaitsForAnUnhealthyApplication) {
    cluster_.breakPods("web");
    settle();
    turn(RestartTurn::Granted);
    EXPECT_EQ(reason(), "SafetyRestartDelayed");
    EXPECT_THAT(requests_, IsEmpty());
    cluster_.mendPods("web");
    settle();
    EXPECT_THAT(requests_, ElementsAre("shop-pg", "shop-pooler"));
}

TEST_F(SafetyRestart, WaitsForAPausedApplication) {
    cluster_.app.management = api::Management::Observe;
    turn(RestartTurn::Granted);
    EXPECT_THAT(message(), HasSubstr("waits while Paused is True"));
    EXPECT_THAT(requests_, IsEmpty());
}

TEST_F(SafetyRestart, WaitsForAChaosRun) {
    cluster_.seen.chaos = {
        .name = "run", .fault = "PodKill", .mustEndBy = cluster_.seen.now + std::chrono::hours(1)};
    turn(RestartTurn::Granted);
    EXPECT_THAT(message(), HasSubstr("waits while ChaosRunning is True"));
    EXPECT_THAT(requests_, IsEmpty());
}

TEST_F(SafetyRestart, WaitsForAnOperationAndForAJobOfTheOperator) {
    plan::TierReport database{
        .tier = &*std::ranges::find_if(
            plan::tiers(),
            [](const plan::Tier& tier) { return tier.name == std::string_view("database"); }),
        .state = {},
        .restartPending = true};
    auto seen = cluster_.seen;
    seen.environment.restartTurn = RestartTurn::Granted;
    const auto decision = [&] {
        auto conditions = cluster_.app.status.conditions;
        plan::stepSafetyRestart(cluster_.app, {database}, seen, conditions);
        return api::findCondition(conditions, plan::kSafetyFixPending)->message;
    };
    database.state.operations = {{.kind = api::OperationKind::Move, .step = "Copying"}};
    EXPECT_THAT(decision(), HasSubstr("waits while the operation Move is running"));
    database.state.operations.clear();
    database.state.summary.sharding.edit().clusters.emplace_back().backup.edit().running = true;
    EXPECT_THAT(decision(), HasSubstr("waits while a backup is running"));
    database.state.summary.sharding.reset();
    database.state.operations = {{.kind = api::OperationKind::Switchover, .step = "Succeeded"}};
    EXPECT_THAT(decision(), HasSubstr("restarting"));
    seen.children.push_back(
        {{"kind", "Job"},
         {"metadata", {{"name", "run"}, {"labels", {{"scalableapp.dev/tier", "jobs"}}}}}});
    EXPECT_THAT(decision(), HasSubstr("restarting"));
    seen.children.back()["metadata"]["labels"]["scalableapp.dev/tier"] = "backup";
    EXPECT_THAT(decision(), HasSubstr("waits while the Job run is running"));
}

TEST_F(SafetyRestart, HasFailedFromItsStallUntilTheApplicationRecovers) {
    cluster_.holdNewPods("database");
    turn(RestartTurn::Granted);
    EXPECT_EQ(reason(), plan::kSafetyRestartRunning);
    cluster_.pass(std::chrono::seconds(cluster_.app.progressDeadlineSeconds));
    settle();
    EXPECT_EQ(reason(), plan::kSafetyRestartFailed);
    EXPECT_EQ(base::textAt(cluster_.last.status, "/warnings/0/reason"), plan::kSafetyRestartFailed);

    cluster_.app.management = api::Management::Observe;
    turn(RestartTurn::Halted);
    EXPECT_EQ(reason(), plan::kSafetyRestartFailed) << "a pause is no recovery";
    cluster_.app.management = api::Management::Manage;
    cluster_.mendPods("database");
    settle();
    EXPECT_NE(reason(), plan::kSafetyRestartFailed);
    EXPECT_THAT(requests_, ElementsAre("shop-pg"));
    turn(RestartTurn::Granted);
    EXPECT_THAT(requests_, ElementsAre("shop-pg", "shop-pooler"));
    EXPECT_EQ(reason(), "");
}

TEST_F(SafetyRestart, HasFailedIfTheNewTemplateIsNeverAccepted) {
    cluster_.seen.environment.restartTurn = RestartTurn::Granted;
    while (requests_.empty() && step()) {
    }
    // The plans below are not carried out.
    for (const auto* expected : {plan::kSafetyRestartRunning, plan::kSafetyRestartFailed}) {
        plan_test::remember(cluster_.app, plan::planApp(cluster_.app, cluster_.seen));
        EXPECT_EQ(reason(), expected);
        // The reconciler replaces both with its own problem.
        api::removeCondition(cluster_.app.status.conditions, "Reconciling");
        api::removeCondition(cluster_.app.status.conditions, "Stalled");
        cluster_.pass(std::chrono::seconds(cluster_.app.progressDeadlineSeconds));
    }
}

class SafetyRestartWithBackups : public SafetyRestart {
  protected:
    SafetyRestartWithBackups() : SafetyRestart(R"({"database":{"replicas":1,"backup":{}}})") {}
};

TEST_F(SafetyRestartWithBackups, KeepsItsTurnUntilABrokenArchiveWouldShow) {
    turn(RestartTurn::Granted);
    EXPECT_THAT(message(), HasSubstr("watching the WAL archive"));
    cluster_.pass(std::chrono::minutes(2));
    settle();
    EXPECT_EQ(reason(), "");
}

TEST_F(SafetyRestartWithBackups, HasFailedIfTheBackupPodDoesNotReturn) {
    cluster_.holdNewPods("backup");
    turn(RestartTurn::Granted);
    EXPECT_THAT(requests_, ElementsAre("shop-pg"));
    cluster_.pass(std::chrono::seconds(cluster_.app.progressDeadlineSeconds));
    settle();
    EXPECT_EQ(reason(), plan::kSafetyRestartFailed);
}

TEST(SafetyFixes, NameServerTiersAndReleasesThatCanLackThem) {
    for (const auto& fix : plan::safetyFixes()) {
        const auto tier = std::ranges::find(plan::tiers(), fix.tier, &plan::Tier::name);
        ASSERT_NE(tier, plan::tiers().end()) << fix.tier;
        EXPECT_EQ(tier->pods->role, plan::PodRole::Server) << fix.tier;
        EXPECT_GT(plan::versionIn(fix.release), plan::versionIn(plan::kPreviousRelease));
        EXPECT_LE(plan::versionIn(fix.release), plan::versionIn(base::version()));
    }
}

}  // namespace
