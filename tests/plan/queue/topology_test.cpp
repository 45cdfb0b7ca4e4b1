// What is declared in the brokers: only what is missing, and nothing that would lose a message.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/queue/brokers.h"
#include "plan/tier.h"

namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kEmpty = R"({"users":[{"name":"operator"}]})";

std::vector<std::string> orders(const plan::Plan& plan) {
    std::vector<std::string> out;
    for (const auto& order : plan.orders) {
        out.push_back(order.method + " " + order.path);
    }
    return out;
}

plan::Plan planWith(const api::ScalableApp& app, int ready, const std::string& said) {
    auto seen = seenWith(app, ready);
    answer(seen, "queue/definitions", said);
    return plan::planApp(app, seen);
}

TEST(Topology, IsDeclaredOnceAllBrokersAreThere) {
    auto app = queued();
    EXPECT_THAT(orders(planWith(app, 2, kEmpty)),
                ElementsAre("PUT /api/users/app", "PUT /api/policies/%2F/orders"))
        << "a queue would have two copies only";
    EXPECT_THAT(orders(planWith(app, 3, kEmpty)),
                ElementsAre("PUT /api/users/app", "PUT /api/policies/%2F/orders",
                            "PUT /api/queues/%2F/orders.dead", "PUT /api/queues/%2F/orders"));
}

TEST(Topology, RightsComeAfterTheUser) {
    auto app = queued();
    Json said = *base::parseJson(definitions(app));
    said["permissions"] = Json::array();
    EXPECT_THAT(orders(planWith(app, 3, base::dumpJson(said))),
                ElementsAre("PUT /api/permissions/%2F/app"));
}

TEST(Topology, ALimitIsChangedByItsPolicyAlone) {
    auto app = queued();
    auto other = queued(R"({"queues":[{"name":"orders","maxLength":5,"messageTTLSeconds":60}]})");
    auto plan = planWith(other, 3, definitions(app));
    ASSERT_THAT(orders(plan), ElementsAre("PUT /api/policies/%2F/orders"));
    auto limits = (*base::parseJson(plan.orders[0].body))["definition"];
    EXPECT_EQ(limits["max-length"], 5);
    EXPECT_EQ(limits["message-ttl"], 60000);
    EXPECT_EQ(limits["dead-letter-strategy"], "at-least-once");
}

TEST(Topology, QueuesAreLedByDifferentBrokers) {
    auto app = queued(R"({"queues":[{"name":"a"},{"name":"b"},{"name":"c"}]})");
    std::map<std::string, int> led;
    for (const auto& order : planWith(app, 3, kEmpty).orders) {
        led[order.address] += order.path.starts_with("/api/queues/") ? 1 : 0;
    }
    EXPECT_THAT(led, ElementsAre(testing::Pair("10.0.0.0", 2), testing::Pair("10.0.0.1", 2),
                                 testing::Pair("10.0.0.2", 2)));
}

TEST(Topology, AnAnswerThatIsNoneOrdersNothing) {
    auto app = queued();
    EXPECT_THAT(planWith(app, 3, "{\"users\":[{\"na").orders, IsEmpty()) << "cut off";
    EXPECT_THAT(planWith(app, 3, "").orders, IsEmpty());
}

TEST(Topology, OnceDeclaredItIsLookedAfterNowAndThen) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    auto asks = [&](std::chrono::seconds later) {
        auto at = seen;
        at.now += later;
        for (const auto& tier : plan::tiers()) {
            if (std::string(tier.name) == "queue") {
                return tier.questions(app, at).at(0).id == "queue/definitions";
            }
        }
        return false;
    };
    EXPECT_TRUE(asks(0s));
    EXPECT_TRUE(asks(10s)) << "not declared yet";
    answer(seen, "queue/definitions", definitions(app));
    leads(seen, 0, "orders");
    auto plan = plan::planApp(app, seen);
    remember(app, plan);
    EXPECT_FALSE(asks(10s));
    ASSERT_TRUE(plan.requeueAfter);
    EXPECT_TRUE(asks(std::chrono::ceil<std::chrono::seconds>(*plan.requeueAfter)));
}

TEST(Topology, AQueueThatOneBrokerKeepsAloneIsToldWithTheRemedy) {
    auto app = queued();
    Json said = *base::parseJson(definitions(app));
    said["queues"][0]["arguments"] = Json::object();
    auto plan = planWith(app, 3, base::dumpJson(said));
    EXPECT_EQ(condition(plan, "QueueReady")->reason, "QueueNotReplicated");
    EXPECT_THAT(condition(plan, "Ready")->message,
                HasSubstr("queue: QueueNotReplicated \"orders\""));
    EXPECT_EQ(condition(plan, "Stalled")->status, "True");
}

TEST(Topology, ARefusedLogInIsToldWithTheRemedy) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    answer(seen, "queue/definitions", R"({"error":"not_authorised"})", 401);
    EXPECT_THAT(condition(plan::planApp(app, seen), "Ready")->message,
                HasSubstr("restore the Secret `scalableapp-key`"));
}

}  // namespace
