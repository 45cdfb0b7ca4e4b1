// A set, worker or job that cannot be built does not stop the others of its tier.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/members.h"
#include "plan/plan.h"

namespace database_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

plan::Plan planOfChange(const api::ScalableApp& before, const api::ScalableApp& after) {
    plan::Observed seen{.children = {}, .now = {}};
    for (const auto& [object] : plan::objectsOf(before).intents) {
        seen.children.push_back(object);
    }
    return plan::planApp(after, seen);
}

std::string invalidOverrides() {
    return R"("overrides": {"podTemplatePatch": {"spec": {"containers": [{"image": "x"}]}}})";
}

TEST(RefusedPart, TheSessionsArePlannedBesideACacheThatCannotChange) {
    const std::string cache =
        R"({"cache": {"purpose": "CacheAndSession", "highlyAvailable": false)";
    const auto plan =
        planOfChange(app("", cache + "}}"), app("", cache + R"(, "persistence": "AppendOnly"}})"));
    EXPECT_THAT(plan.refusals, ElementsAre(HasSubstr("while shop-redis exists")));
    EXPECT_EQ(conditionOf(plan, "Stalled"), "PersistenceFixed");
    EXPECT_EQ(find(plan, "StatefulSet", "shop-redis"), nullptr);
    EXPECT_NE(find(plan, "StatefulSet", "shop-sessions"), nullptr);
    EXPECT_THAT(plan.removals, IsEmpty());
}

TEST(RefusedPart, FurtherClustersArePlannedBesideBackupsThatAreInvalid) {
    const std::string sharded = R"({"sharding": {"logicalShards": 4, "clusters": 2}, "backup": {)";
    const auto plan = planOfChange(app(sharded + "}}"), app(sharded + invalidOverrides() + "}}"));
    EXPECT_EQ(plan.refusals.size(), 2U);
    EXPECT_EQ(find(plan, "StatefulSet", "shop-backup1"), nullptr);
    EXPECT_NE(find(plan, "StatefulSet", "shop-pg-s1"), nullptr);
    EXPECT_THAT(plan.removals, IsEmpty());
}

TEST(RefusedPart, OtherWorkersAndJobsArePlanned) {
    const auto spec = [](const std::string& more) {
        const std::string job = R"("schedule": "@daily", "command": ["j"])";
        return app("", R"({"workers": [{"name": "a")" + more + R"(}, {"name": "b"}],
                           "jobs": [{"name": "a", )" +
                           job + more + R"(}, {"name": "b", )" + job + "}]}");
    };
    const auto plan = planOfChange(spec(""), spec("," + invalidOverrides()));
    EXPECT_EQ(plan.refusals.size(), 2U);
    EXPECT_EQ(find(plan, "Deployment", "shop-worker-a"), nullptr);
    EXPECT_NE(find(plan, "Deployment", "shop-worker-b"), nullptr);
    EXPECT_NE(find(plan, "CronJob", "shop-job-b"), nullptr);
    EXPECT_THAT(plan.removals, IsEmpty());
}

}  // namespace
}  // namespace database_test
