// When the members are told to keep the subscriptions and pg_cron jobs of restored data switched off.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/members.h"

namespace database_test {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kInspectedRestore =
    R"({"replicas": 0, "restore": {"from": {"application": "old"}}})";

api::ScalableApp withoutWebPods(const std::string& database, const std::string& spec = "{}") {
    auto out = app(database, spec);
    out.web.replicas = 0;
    return out;
}

plan::Observed runningWithHeldJobs(const api::ScalableApp& shop) {
    return running(shop, {{"leader", {.tags = R"({"held": ["the subscription prices in app"]})"}}});
}

TEST(HeldJobs, StayHeldAndAreNamedWhileTheRestoreIsOnlyInspected) {
    const auto shop = withoutWebPods(kInspectedRestore);
    const auto seen = runningWithHeldJobs(shop);
    EXPECT_THAT(seen.answers.at("database/shop-pg-0/config").body, HasSubstr("holdJobs"));
    const auto planned = plan::planApp(shop, seen);
    EXPECT_FALSE(settingsSent(planned).contains("scalableapp"));
    EXPECT_THAT(base::dumpJson(planned.status.at("warnings")),
                testing::ContainsRegex("HeldUntilSwap.*the subscription prices in app"));
}

TEST(HeldJobs, StartWithTheApplicationsProgramsOrWithoutTheRestore) {
    const auto seen = runningWithHeldJobs(withoutWebPods(kInspectedRestore));
    for (const auto& shop :
         {app(kInspectedRestore), withoutWebPods(R"({"replicas": 0})"),
          withoutWebPods(kInspectedRestore, R"({"workers": [{"name": "a", "args": ["a"]}]})")}) {
        const auto planned = plan::planApp(shop, seen);
        ASSERT_TRUE(settingsSent(planned).contains("scalableapp"));
        EXPECT_THAT(base::textAt(settingsSent(planned), "/scalableapp"),
                    Not(HasSubstr("holdJobs")));
        EXPECT_THAT(base::dumpJson(planned.status), Not(HasSubstr("HeldUntilSwap")));
    }
}

TEST(HeldJobs, ASwapDuringTheRestoreDoesNotStartItOver) {
    const auto templateOf = [](const api::ScalableApp& shop) {
        const auto planned = plan::planApp(shop, {.children = {}, .now = {}});
        return find(planned, "StatefulSet", "shop-pg")->at("spec").at("template");
    };
    EXPECT_EQ(templateOf(withoutWebPods(kInspectedRestore)), templateOf(app(kInspectedRestore)));
}

}  // namespace
}  // namespace database_test
