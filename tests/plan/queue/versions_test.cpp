// Upgrades of RabbitMQ: only by steps that it supports, and with its feature flags enabled.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/queue/brokers.h"

namespace {

using namespace plan_test;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* kVersion = "scalableapp.dev/queue-version";

api::ScalableApp on(const std::string& image) {
    return queued(R"({"image":")" + image + "\"}");
}

plan::Observed withData(const std::string& data, const std::string& image) {
    auto seen = seenWith(on(image), 3);
    for (auto& child : seen.children) {
        if (child["kind"] == "PersistentVolumeClaim") {
            child["metadata"]["annotations"][kVersion] = data;
        }
    }
    return seen;
}

std::vector<std::string> refusals(const std::string& data, const std::string& from,
                                  const std::string& to) {
    return plan::planApp(on(to), withData(data, from)).refusals;
}

TEST(BrokerVersions, AreRecordedOnTheVolumes) {
    auto seen = seenWith(queued(), 3);
    runs(seen, "4.3.5");
    const auto onVolumes = [&] {
        auto out = plan::planApp(queued(), seen).annotations;
        std::erase_if(out, [](const auto& one) { return one.annotation != kVersion; });
        return out;
    };
    EXPECT_THAT(onVolumes(), IsEmpty());
    runs(seen, "4.4.0");
    auto notes = onVolumes();
    ASSERT_EQ(notes.size(), 3U);
    EXPECT_EQ(notes[0].kind, "PersistentVolumeClaim");
    EXPECT_EQ(notes[0].value, "4.4");
}

TEST(BrokerVersions, AJumpOrADowngradeIsRefusedWithTheNextStep) {
    EXPECT_THAT(refusals("3.13", "rabbitmq:3", "rabbitmq:4.3.5"),
                ElementsAre(HasSubstr("rabbitmq:4.2 first")));
    EXPECT_THAT(refusals("3.10", "rabbitmq:3.10", "mirror:5000/library/rabbitmq:3.12-alpine"),
                ElementsAre(HasSubstr("rabbitmq:3.11 first")));
    EXPECT_THAT(refusals("4.3", "rabbitmq:4.3.5", "rabbitmq:4.2.9"),
                ElementsAre(HasSubstr("cannot be downgraded")));
}

TEST(BrokerVersions, OtherChangesOfTheImagePass) {
    EXPECT_THAT(refusals("3.13", "rabbitmq:3.13", "rabbitmq:4.2.9"), IsEmpty());
    EXPECT_THAT(refusals("4.2", "rabbitmq:4.2.9", "rabbitmq:4.3.5"), IsEmpty());
    EXPECT_THAT(refusals("4.3", "rabbitmq:4.9", "rabbitmq:4.3.5"), IsEmpty()) << "a typo's cure";
    EXPECT_THAT(refusals("4.3", "rabbitmq:4.3.5", "team/broker:1.0"), IsEmpty());
    EXPECT_THAT(refusals("3.10", "rabbitmq:4.3.5", "rabbitmq:4.3.5"), IsEmpty()) << "it runs";
}

TEST(BrokerVersions, TheNextReleaseWaitsForEveryStableFeatureFlag) {
    auto seen = withData("4.2", "rabbitmq:4.2.9");
    declared(seen, on("rabbitmq:4.2.9"), {4, 2});
    runs(seen, "4.2.9");
    plan::Plan planned;
    const auto imageFor = [&](const std::string& wanted) {
        planned = plan::planApp(on(wanted), seen);
        return base::textAt(object(planned, "StatefulSet"),
                            "/spec/template/spec/containers/0/image");
    };
    EXPECT_EQ(imageFor("rabbitmq:4.3.5"), "rabbitmq:4.2.9") << "no broker has listed them";
    answer(seen, "queue/feature-flags",
           R"([{"name":"new","state":"disabled","stability":"stable"}])");
    EXPECT_EQ(imageFor("rabbitmq:4.2.10"), "rabbitmq:4.2.10");
    EXPECT_EQ(imageFor("rabbitmq:4.3.5"), "rabbitmq:4.2.9");
    EXPECT_EQ(planned.commands.size(), 1U);
    EXPECT_THAT(base::arrayAt(planned.status, "/conditions").dump(), HasSubstr("new is disabled"));
    answer(seen, "queue/feature-flags",
           R"([{"name":"new","state":"enabled","stability":"stable"}])");
    EXPECT_EQ(imageFor("rabbitmq:4.3.5"), "rabbitmq:4.3.5");
}

TEST(BrokerVersions, TheOldestBrokerDecidesOnPolicies) {
    auto seen = seenWith(queued(), 3);
    undeclared(seen, queued());
    runs(seen, "4.2.9");
    seen.answers.erase("queue/version/shop-rabbitmq-0");
    auto& claim = *find(seen, "PersistentVolumeClaim", "data-shop-rabbitmq-0");
    claim["metadata"]["annotations"][kVersion] = "3.13";
    auto orders = plan::planApp(queued(), seen).commands;
    ASSERT_THAT(orders, Not(IsEmpty()));
    for (const auto& order : orders) {
        EXPECT_THAT(order.body, Not(HasSubstr("\"delivery-limit\":-1")));
    }
}

TEST(BrokerVersions, StableFeatureFlagsAreEnabledOnceAllBrokersRunOneVersion) {
    auto seen = seenWith(queued(), 3);
    declared(seen, queued());
    runs(seen, "4.3.5");
    answer(seen, "queue/feature-flags",
           R"([{"name":"old","state":"enabled","stability":"stable"},
               {"name":"new","state":"disabled","stability":"stable"},
               {"name":"risky","state":"disabled","stability":"experimental"}])");
    auto orders = plan::planApp(queued(), seen).commands;
    ASSERT_EQ(orders.size(), 1U);
    EXPECT_EQ(orders[0].path, "/api/feature-flags/new/enable");
    answer(seen, "queue/version/shop-rabbitmq-0", R"({"rabbitmq_version":"4.3.4"})");
    EXPECT_THAT(plan::planApp(queued(), seen).commands, IsEmpty());
}

}  // namespace
