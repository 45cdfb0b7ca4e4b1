// What the status says of members that run and do no work, and which requests reach them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/members.h"
#include "plan/plan.h"

namespace database_test::gray {
namespace {

using testing::HasSubstr;
using testing::Not;

// Hanging commits also fill the connection slots.
Member faultyPrimary(const std::string& reason, const std::string& heldBy) {
    return {"leader",
            {.tags = R"({"login":"TooManyConnections","fault":{"reason":")" + reason +
                     R"(","heldBy":")" + heldBy + R"("}})"}};
}

plan::Plan planOfMembers(const std::vector<Member>& members) {
    const auto spec = app(R"({"replicas":)" + std::to_string(members.size() - 1) + "}");
    return plan::planApp(spec, running(spec, members));
}

plan::Plan planWithRequest(const Member& primary, const char* pod, const char* annotation,
                           const char* value) {
    auto seen = running(app(), {primary, {"sync_standby"}, {"replica"}});
    (*find(seen, "Pod", pod))["metadata"]["annotations"][annotation] = value;
    return plan::planApp(app(), seen);
}

TEST(DatabaseGray, APrimaryThatDoesNoWorkIsNamedAndNotReady) {
    for (const std::string reason : {"CommitsStalled", "ConnectionsHang", "PrimaryIsolated"}) {
        const auto planned = planOfMembers({faultyPrimary(reason, ""),
                                            {"sync_standby"},
                                            {"replica", {.tags = R"({"stalled":true})"}}});
        EXPECT_EQ(conditionOf(planned, "DatabaseReady", "status"), "False");
        EXPECT_EQ(conditionOf(planned, "Ready"), reason);
        EXPECT_THAT(conditionOf(planned, "Ready", "message"), HasSubstr("\"shop-pg-0\""));
        EXPECT_THAT(conditionOf(planned, "Ready", "message"), Not(HasSubstr("max_connections")));
    }
}

TEST(DatabaseGray, TheCommandFitsWhatPreventsTheFailover) {
    const auto advice = [](const char* heldBy, std::vector<Member> members) {
        members.insert(members.begin(), faultyPrimary("CommitsStalled", heldBy));
        return conditionOf(planOfMembers(members), "Ready", "message");
    };
    const std::vector<Member> standbys{{"replica"}, {"sync_standby"}};
    EXPECT_THAT(advice("", standbys), Not(HasSubstr("kubectl")));
    EXPECT_THAT(advice("RateLimit", standbys), HasSubstr("scalableapp switchover shop -n ns`"));
    EXPECT_THAT(advice("Asynchronous", standbys),
                HasSubstr("pod shop-pg-2 scalableapp.dev/promote=accept-data-loss`"));
    EXPECT_THAT(advice("Asynchronous", {}), HasSubstr("`kubectl -n ns delete pod shop-pg-0`"));
    EXPECT_THAT(advice("Asynchronous", {}), Not(HasSubstr("promote")));
}

TEST(DatabaseGray, WithOneStandbyTheOperatorIsTheSecondWitness) {
    const auto spec = app(R"({"replicas":1})");
    auto seen = running(
        spec, {{"leader"},
               {"replica", {.state = "running", .tags = R"({"unreachable":["shop-pg-0"]})"}}});
    EXPECT_EQ(conditionOf(plan::planApp(spec, seen), "DatabaseReady"), "Serving");
    seen.answers.erase("database/shop-pg-0/cluster");
    seen.silentSince["database/shop-pg-0/cluster"] = seen.now - std::chrono::seconds(10);
    EXPECT_EQ(conditionOf(plan::planApp(spec, seen), "DatabaseReady"), "PrimaryIsolated");
}

TEST(DatabaseGray, AStandbyIsPromotedByForceOnlyBesideAFaultyPrimary) {
    const auto failovers = [](const Member& primary) {
        const auto planned =
            planWithRequest(primary, "shop-pg-1", "scalableapp.dev/promote", "accept-data-loss");
        return std::ranges::count(planned.commands, "/failover", &plan::PodRequest::path);
    };
    EXPECT_EQ(failovers(faultyPrimary("CommitsStalled", "Asynchronous")), 1);
    EXPECT_EQ(failovers(faultyPrimary("CommitsStalled", "")), 0) << "a safe failover is coming";
    EXPECT_EQ(failovers({"leader"}), 0);
}

TEST(DatabaseGray, ASwitchoverThatCouldLoseCommitsFailsAtOnce) {
    const auto step = [](const char* heldBy) {
        const auto planned = planWithRequest(faultyPrimary("CommitsStalled", heldBy), "shop-pg-0",
                                             "scalableapp.dev/switchover", "any");
        return base::textAt(planned.status, "/operations/0/step");
    };
    EXPECT_EQ(step("Asynchronous"), "Failed");
    EXPECT_EQ(step("RateLimit"), "Switching");
}

TEST(DatabaseGray, ALoginThatTimesOutHasFailed) {
    const auto planned = planOfMembers({{"leader", {.tags = R"({"login":"LoginTimedOut"})"}}});
    EXPECT_EQ(conditionOf(planned, "DatabaseReady"), "LoginTimedOut");
    EXPECT_THAT(conditionOf(planned, "Ready", "message"), HasSubstr("shop-pg-0"));
}

TEST(DatabaseGray, AStandbyThatReplaysLateOrNeverIsNamed) {
    const auto stuck = planOfMembers(
        {{"leader"}, {"sync_standby"}, {"replica", {.tags = R"({"replayStalled":true})"}}});
    EXPECT_EQ(conditionOf(stuck, "DatabaseReady", "status"), "True");
    EXPECT_EQ(conditionOf(stuck, "ReplicationHealthy"), "ReplayStalled");
    EXPECT_THAT(conditionOf(stuck, "ReplicationHealthy", "message"), HasSubstr("shop-pg-2"));
    const auto late = planOfMembers(
        {{"leader"}, {"sync_standby"}, {"replica", {.tags = R"({"replayLagSeconds":60})"}}});
    EXPECT_EQ(conditionOf(late, "ReplicationHealthy"), "StandbyBehind");
    EXPECT_THAT(conditionOf(late, "ReplicationHealthy", "message"),
                HasSubstr("shop-pg-2 is more than 60 s behind"));
}

TEST(DatabaseGray, WhatTheMembersHaveHealedIsAWarning) {
    const Member primary{"leader", {.tags = R"({"slowStandby":"shop-pg-2",
        "steppedDown":{"member":"shop-pg-1","reason":"CommitsStalled","at":1}})"}};
    const auto planned = planOfMembers({primary, {"sync_standby"}, {"replica"}});
    const auto warnings = base::dumpJson(planned.status.at("warnings"));
    EXPECT_THAT(warnings, HasSubstr("shop-pg-1 stepped down as primary (CommitsStalled)"));
    EXPECT_THAT(warnings, HasSubstr("shop-pg-2 confirms commits"));
    EXPECT_EQ(conditionOf(planned, "DatabaseReady", "status"), "True");
}

}  // namespace
}  // namespace database_test::gray
