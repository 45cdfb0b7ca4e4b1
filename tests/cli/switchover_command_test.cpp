// Who may hand over a database's writes, and to whom.
#include "cli/database/switchover_command.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/json.h"

namespace {

using base::Json;
using testing::HasSubstr;

Json app() {
    return {{"metadata", {{"name", "shop"}}},
            {"spec", {{"database", {{"replicas", 2}}}}},
            {"status", *base::parseJson(R"({"database":{"primary":"shop-pg-0","members":[
                {"name":"shop-pg-0","role":"Primary","state":"running"},
                {"name":"shop-pg-1","role":"SynchronousStandby","state":"streaming"},
                {"name":"shop-pg-2","role":"Standby","state":"streaming"},
                {"name":"shop-pg-3","role":"Standby","state":"starting"}]}})")}};
}

base::Result<cli::SwitchoverRequest> requestOf(const Json& of, const std::string& to,
                                               int64_t cluster = 0) {
    return cli::switchoverRequest(of, api::statusIn<api::AppStatus>(of), to, cluster);
}

std::string refusal(const Json& of, const std::string& to = "") {
    auto request = requestOf(of, to);
    return request ? "" : request.error().message;
}

TEST(Switchover, AsksThePrimaryToHandOver) {
    auto request = requestOf(app(), "");
    ASSERT_TRUE(request);
    EXPECT_EQ(request->primary, "shop-pg-0");
    EXPECT_EQ(request->to, "any");
    EXPECT_EQ(requestOf(app(), "shop-pg-1")->to, "shop-pg-1");
    EXPECT_EQ(refusal(app(), "shop-pg-2"), "");
}

TEST(Switchover, AShardClusterHasItsOwnPrimaryAndReplicas) {
    auto sharded = app();
    sharded["status"]["sharding"]["clusters"].push_back(
        {{"number", 1}, {"database", {{"primary", "shop-pg-s1-0"}}}});
    EXPECT_EQ(requestOf(sharded, "", 1)->primary, "shop-pg-s1-0");
    sharded["spec"]["database"]["sharding"]["replicas"] = 0;
    EXPECT_THAT(requestOf(sharded, "", 1).error().message, HasSubstr("has no standby"));
    EXPECT_EQ(refusal(sharded), "");
}

TEST(Switchover, ReportsItsOwnFailureAndNotAnEarlierOne) {
    auto failedAt = [](const char* time) {
        auto out = app();
        out["status"]["operations"].push_back(
            {{"kind", "Switchover"}, {"step", "Failed"}, {"startedAt", time}, {"message", "why"}});
        return api::statusIn<api::AppStatus>(out);
    };
    const auto before = failedAt("2026-01-01T00:00:00Z");
    EXPECT_EQ(cli::switchoverFailure(before, before), "");
    EXPECT_EQ(cli::switchoverFailure(before, failedAt("2026-01-02T00:00:00Z")), "why");
}

TEST(Switchover, RefusesWhatWouldLoseWritesOrCannotBe) {
    EXPECT_THAT(refusal(app(), "shop-pg-3"), HasSubstr("name shop-pg-1 or shop-pg-2"));
    EXPECT_THAT(refusal(app(), "shop-web"), HasSubstr("--to shop-web is not a standby"));
    auto other = app();
    other["spec"]["database"]["replicas"] = 0;
    EXPECT_THAT(refusal(other), HasSubstr("has no standby"));
    other["status"]["database"].erase("primary");
    EXPECT_THAT(refusal(other), HasSubstr("has no primary now"));
    other["spec"].erase("database");
    EXPECT_THAT(refusal(other), HasSubstr("has no `database`"));
    auto paused = app();
    paused["spec"]["management"] = "Observe";
    EXPECT_THAT(refusal(paused), HasSubstr("resume"));
}

}  // namespace
