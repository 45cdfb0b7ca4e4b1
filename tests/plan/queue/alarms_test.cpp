// Brokers that block their publishers: the status says so, and releases go on.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/queue/alarms.h"
#include "plan/queue/brokers.h"

namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using testing::HasSubstr;

plan::Observed shortOf(const api::ScalableApp& app, const std::string& resource) {
    auto seen = seenWith(app, 3);
    declared(seen, app);
    answer(seen, "queue/alarms",
           R"({"alarms":[{"node":"rabbit@shop-rabbitmq-1","resource":")" + resource + "\"}]}", 503);
    return seen;
}

TEST(BrokerAlarms, NameTheBrokerAndTheFieldToRaise) {
    auto app = queued();
    for (const auto& [resource, reason, field] :
         {std::tuple("disk space", "DiskAlarm", "`queue.storage.sizeGiB`"),
          std::tuple("memory", "MemoryAlarm", "`queue.resources.limits.memory`")}) {
        auto plan = plan::planApp(app, shortOf(app, resource));
        EXPECT_EQ(condition(plan, "QueueReady")->status, "False");
        EXPECT_EQ(condition(plan, "Ready")->reason, reason);
        EXPECT_THAT(condition(plan, "Ready")->message, HasSubstr("\"shop-rabbitmq-1\""));
        EXPECT_THAT(condition(plan, "Ready")->message, HasSubstr(field));
    }
}

TEST(BrokerAlarms, ArePolledEveryFewSecondsWhateverTheTime) {
    auto app = queued();
    auto seen = shortOf(app, "disk space");
    answer(seen, "queue/alarms", R"({"status":"ok"})");
    auto plan = plan::planApp(app, seen);
    EXPECT_EQ(condition(plan, "QueueReady")->status, "True");
    remember(app, plan);
    for (int second = 0; second < 30; ++second) {
        seen.now += 1s;
        auto polls = plan::alarmPolls(app, seen);
        ASSERT_EQ(polls.size(), 1U);
        EXPECT_LE(polls[0].every, 5s);
    }
}

TEST(BrokerAlarms, AReadyBrokerThatStaysSilentIsNamed) {
    const auto app = queued();
    auto seen = seenWith(app, 3);
    declared(seen, app);
    const auto warnings = [&] {
        return base::dumpJson(base::arrayAt(plan::planApp(app, seen).status, "/warnings"));
    };
    seen.silentSince["queue/backlog/shop-rabbitmq-1"] = seen.now;
    seen.now += 5s;
    EXPECT_THAT(warnings(), testing::Not(HasSubstr("PodNotAnswering")));
    EXPECT_LE(plan::planApp(app, seen).requeueAfter.value_or(1h), 11s);
    seen.now += 10s;
    EXPECT_THAT(warnings(), HasSubstr("the pod shop-rabbitmq-1 is ready, but does not answer"));
}

TEST(BrokerAlarms, DoNotHoldBackTheMigrationOfARelease) {
    auto app = queued("{}", R"({"migration":{"command":["migrate"]}})");
    auto migrates = [&](const plan::Observed& seen) {
        return std::ranges::any_of(plan::planApp(app, seen).intents, [](const auto& intent) {
            return base::textAt(intent.object, "/kind") == "Job";
        });
    };
    EXPECT_TRUE(migrates(shortOf(app, "memory")));
    EXPECT_FALSE(migrates(seenWith(app, 1)));
}

}  // namespace
