// What keeps commits safe and members alive.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/condition.h"
#include "plan/database/members.h"
#include "plan/plan.h"

namespace {

using namespace database_test;
using base::Json;
using base::textAt;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* kAsynchronous = R"({"replicas":1,"durability":"Asynchronous"})";
const std::vector<Member> kTwo{{"leader"}, {"sync_standby"}};

void patchAnswers(plan::Observed& seen, const std::string& question,
                  const std::function<void(Json&)>& change) {
    for (auto& [id, answer] : seen.answers) {
        if (id.ends_with(question)) {
            Json body = *base::parseJson(answer.body);
            change(body);
            answer.body = base::dumpJson(body);
        }
    }
}

TEST(DatabaseSafety, ARunningClusterWithUnsafeStoredSettingsGetsTheSafeOnesLive) {
    auto seen = running(app(kAsynchronous), kTwo);
    patchAnswers(seen, "/config", [](Json& settings) {
        settings.merge_patch(*base::parseJson(R"({"synchronous_mode":false,
            "maximum_lag_on_failover":1073741824,"primary_stop_timeout":10,"postgresql":{"parameters":
            {"synchronous_commit":null,"tcp_user_timeout":"5s","tcp_keepalives_idle":"5"}}})"));
    });
    auto plan = plan::planApp(app(kAsynchronous), seen);
    ASSERT_EQ(plan.commands.size(), 1U);
    EXPECT_TRUE(base::sameJson(*base::parseJson(plan.commands[0].body),
                               *base::parseJson(R"({"synchronous_mode":true,
        "maximum_lag_on_failover":1048576,"primary_stop_timeout":0,"postgresql":{"parameters":
        {"synchronous_commit":"local","tcp_user_timeout":null,"tcp_keepalives_idle":"10"}}})")))
        << plan.commands[0].body;
    EXPECT_THAT(plan.removals, IsEmpty());
}

TEST(DatabaseSafety, NoStandbyIsCalledSynchronousUntilCommitsWaitForIt) {
    auto seen = running(app(kAsynchronous), kTwo);
    for (const char* spec : {kAsynchronous, R"({"replicas":1,"durability":"Synchronous"})"}) {
        auto status = plan::planApp(app(spec), seen).status;
        EXPECT_EQ(textAt(status, "/database/members/1/role"), "Standby");
        EXPECT_FALSE(status["database"].contains("synchronousStandby"));
        EXPECT_THAT(base::dumpJson(status), Not(HasSubstr("every acknowledged write")));
    }
}

TEST(DatabaseSafety, WithoutASafeStandbyTheStatusSaysHowToPromoteOne) {
    auto spec = app(R"({"replicas":1})");
    auto seen = running(spec, {{"replica", {.state = "running", .lagBytes = 900}},
                               {"replica", {.state = "running", .lagBytes = 100}}});
    auto ready = [&] {
        auto status = plan::planApp(spec, seen).status;
        spec.status.conditions = api::fromJson<api::AppStatus>(status).conditions;
        return api::findCondition(spec.status.conditions, "Ready")->message;
    };
    EXPECT_THAT(ready(), Not(HasSubstr("promote"))) << "a failover takes some seconds";
    seen.now += std::chrono::seconds(30);
    EXPECT_THAT(ready(), HasSubstr("pod shop-pg-1 scalableapp.dev/promote=accept-data-loss"));
}

TEST(DatabaseSafety, TheStandbyToPromoteIsChosenByItsOwnPositionAndNotByThePublishedOne) {
    auto spec = app(R"({"replicas":1})");
    const auto withLagOfSecond = [&](int64_t bytes) {
        return running(spec, {{"replica", {.state = "running", .lagBytes = 900}},
                              {"replica", {.state = "running", .lagBytes = bytes}}});
    };
    auto seen = withLagOfSecond(5000);
    const std::string own = "database/shop-pg-1/cluster";
    seen.answers[own] = withLagOfSecond(100).answers.at(own);
    spec.status.conditions =
        api::fromJson<api::AppStatus>(plan::planApp(spec, seen).status).conditions;
    seen.now += std::chrono::seconds(30);
    EXPECT_THAT(base::dumpJson(plan::planApp(spec, seen).status),
                HasSubstr("pod shop-pg-1 scalableapp.dev/promote=accept-data-loss"));
}

TEST(DatabaseSafety, ASlowBootstrapIsNotALostPrimary) {
    auto spec = app(R"({"replicas":0})");
    auto seen = running(spec, {{"replica", {.state = "running"}}});
    patchAnswers(seen, "/cluster", [](Json& cluster) { cluster["members"][0].erase("timeline"); });
    auto status = plan::planApp(spec, seen).status;
    spec.status.conditions = api::fromJson<api::AppStatus>(status).conditions;
    seen.now += std::chrono::seconds(30);
    EXPECT_THAT(base::dumpJson(plan::planApp(spec, seen).status), Not(HasSubstr("NoSafeStandby")));
}

TEST(DatabaseSafety, AStandbyIsPromotedByForceOnlyWithoutALeader) {
    auto planWith = [](const Member& first, const char* request) {
        auto seen = running(app(), {first, {"replica", {.state = "running"}}});
        (*find(seen, "Pod", "shop-pg-1"))["metadata"]["annotations"]["scalableapp.dev/promote"] =
            request;
        return plan::planApp(app(), seen);
    };
    auto plan = planWith({"replica"}, "accept-data-loss");
    ASSERT_EQ(plan.commands.size(), 1U);
    EXPECT_EQ(plan.commands[0].path + plan.commands[0].body,
              R"(/failover{"candidate":"shop-pg-1"})");
    EXPECT_THAT(planWith({"replica"}, "true").commands, IsEmpty());

    plan = planWith({"leader", {.state = "starting"}}, "accept-data-loss");
    EXPECT_THAT(plan.commands, IsEmpty());
    std::erase_if(plan.annotations, [](const auto& one) { return one.kind != "Pod"; });
    ASSERT_EQ(plan.annotations.size(), 1U);
    EXPECT_EQ(plan.annotations[0].value, "");
}

TEST(DatabaseSafety, SavedWalIsInTheStatusAndInOneEvent) {
    auto spec = app(kAsynchronous);
    auto seen = running(spec, kTwo);
    auto warnings = [&] {
        auto plan = plan::planApp(spec, seen);
        spec.remember(plan.status);
        return std::ranges::count(plan.events, "DivergedWalSaved", &plan::EventIntent::reason);
    };
    EXPECT_EQ(warnings(), 0);
    Json saved{
        {"path", "/data/diverged-wal/a"}, {"bytes", 900}, {"keptBytes", 800}, {"commits", 3}};
    patchAnswers(seen, "/cluster",
                 [&](Json& cluster) { cluster["members"][1]["tags"]["divergedWal"] = saved; });
    EXPECT_EQ(warnings(), 1);
    EXPECT_EQ(warnings(), 0);
    EXPECT_TRUE(
        base::sameJson(api::toJson(spec.status)["database"]["members"][1]["divergedWal"], saved));
}

TEST(DatabaseSafety, NoLoginGoesToATerminatingPod) {
    auto seen = running(app(kAsynchronous), kTwo);
    auto changed = app(R"({"replicas":1})");
    EXPECT_EQ(plan::planApp(changed, seen).commands.size(), 1U);
    (*find(seen, "Pod", "shop-pg-0"))["metadata"]["deletionTimestamp"] = "2027-01-15T07:59:00Z";
    EXPECT_THAT(plan::planApp(changed, seen).commands, IsEmpty());
}

}  // namespace
