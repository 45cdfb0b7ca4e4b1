// Only a few applications restart for a safety fix at a time, and a failure stops the others.
#include "reconcile/restart_turns.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <random>

#include "base/json.h"
#include "plan/safety_restart.h"

namespace {

using plan::kSafetyRestartFailed;
using plan::kSafetyRestartQueued;
using plan::kSafetyRestartRunning;
using plan::kSafetyRestartsHalted;
using plan::RestartTurn;
using testing::ElementsAre;
using testing::IsEmpty;

kube::ObjectKey teamApp(int number) {
    return {"team", "app-" + std::to_string(number)};
}

TEST(RestartTurns, GoToAFewAndPassOn) {
    reconcile::RestartTurns turns(2);
    for (const int number : {1, 2, 3}) {
        turns.update(teamApp(number), kSafetyRestartQueued);
    }
    EXPECT_EQ(turns.turnOf(teamApp(3)), RestartTurn::Queued);
    EXPECT_EQ(turns.turnOf(teamApp(1)), RestartTurn::Granted);
    EXPECT_EQ(turns.turnOf(teamApp(2)), RestartTurn::Granted);
    EXPECT_THAT(turns.update(teamApp(1), kSafetyRestartRunning), IsEmpty());
    EXPECT_THAT(turns.update(teamApp(2), kSafetyRestartQueued), IsEmpty());
    EXPECT_EQ(turns.turnOf(teamApp(3)), RestartTurn::Queued);
    EXPECT_THAT(turns.update(teamApp(1), ""), ElementsAre(teamApp(3)));
    EXPECT_EQ(turns.turnOf(teamApp(3)), RestartTurn::Granted);
}

TEST(RestartTurns, AwaitTheWholeListAfterAStartOfTheOperator) {
    reconcile::RestartTurns turns(2);
    turns.expectList();
    turns.update(teamApp(1), kSafetyRestartQueued);
    EXPECT_EQ(turns.turnOf(teamApp(1)), RestartTurn::Queued);
    turns.update(teamApp(2), kSafetyRestartFailed);
    EXPECT_THAT(turns.listEnded(), IsEmpty());
    EXPECT_EQ(turns.turnOf(teamApp(1)), RestartTurn::Halted);
    EXPECT_THAT(turns.update(teamApp(2), ""), ElementsAre(teamApp(1)));
    EXPECT_EQ(turns.turnOf(teamApp(1)), RestartTurn::Granted);
}

TEST(RestartTurns, AreLeftToTheTeamWithZero) {
    reconcile::RestartTurns turns(0);
    EXPECT_THAT(turns.update(teamApp(1), kSafetyRestartQueued), IsEmpty());
    EXPECT_EQ(turns.turnOf(teamApp(1)), RestartTurn::Manual);
}

TEST(RestartTurns, SkipAnApplicationThatIsNoLongerPlanned) {
    const auto reasonWith = [](const char* reason, const char* ready) {
        base::Json app{
            {"apiVersion", "scalableapp.dev/v1alpha1"},
            {"kind", "ScalableApp"},
            {"metadata",
             {{"name", "shop"}, {"namespace", "ns"}, {"uid", "u"}, {"resourceVersion", "1"}}}};
        app["status"]["conditions"] = base::Json::array(
            {{{"type", "Ready"}, {"status", ready}},
             {{"type", plan::kSafetyFixPending}, {"status", "True"}, {"reason", reason}}});
        return reconcile::safetyRestartReason(*kube::Object::parse(base::dumpJson(app)));
    };
    EXPECT_EQ(reasonWith(kSafetyRestartQueued, "True"), kSafetyRestartQueued);
    EXPECT_EQ(reasonWith(kSafetyRestartQueued, "False"), "");
    EXPECT_EQ(reasonWith(kSafetyRestartFailed, "False"), kSafetyRestartFailed);
    EXPECT_EQ(reconcile::safetyRestartReason(nullptr), "");
}

// A waiting application is planned only when it is woken, so a missed wake-up leaves it behind.
TEST(RestartTurns, TakeAFleetThroughFailuresInAnyOrder) {
    constexpr int kFleet = 40;
    constexpr size_t kConcurrent = 3;
    for (unsigned seed = 0; seed < 50; ++seed) {
        SCOPED_TRACE(seed);
        std::mt19937 random(seed);
        reconcile::RestartTurns turns(kConcurrent);
        std::map<kube::ObjectKey, std::string> reasons;
        std::set<kube::ObjectKey> due;
        const auto count = [&](const char* reason) {
            return static_cast<size_t>(std::ranges::count_if(
                reasons, [&](const auto& app) { return app.second == reason; }));
        };
        const auto write = [&](const kube::ObjectKey& app, const std::string& reason) {
            if (std::exchange(reasons[app], reason) != reason) {
                const auto woken = turns.update(app, reason);
                due.insert(woken.begin(), woken.end());
            }
        };
        for (int number = 0; number < kFleet; ++number) {
            write(teamApp(number), kSafetyRestartQueued);
        }
        while (!due.empty()) {
            const auto app =
                due.extract(std::next(due.begin(), static_cast<int>(random() % due.size())))
                    .value();
            const auto turn = turns.turnOf(app);
            if (reasons[app] == kSafetyRestartRunning && random() % 5 == 0) {
                write(app, kSafetyRestartFailed);
                due.insert(app);
            } else if (reasons[app] == kSafetyRestartRunning ||
                       reasons[app] == kSafetyRestartFailed) {
                write(app, "");
            } else if (reasons[app].empty()) {
                continue;
            } else if (turn == RestartTurn::Granted) {
                ASSERT_EQ(count(kSafetyRestartFailed), 0U);
                write(app, kSafetyRestartRunning);
                due.insert(app);
            } else {
                write(app,
                      turn == RestartTurn::Halted ? kSafetyRestartsHalted : kSafetyRestartQueued);
            }
            ASSERT_LE(count(kSafetyRestartRunning), kConcurrent);
        }
        EXPECT_EQ(count(""), static_cast<size_t>(kFleet));
    }
}

}  // namespace
