#include "cli/queue/dead_letters.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

TEST(DeadLetters, AQueueIsFoundByAnyOfItsNames) {
    api::ScalableApp app;
    app.name = "shop";
    auto& queues = app.queue.emplace().queues;
    queues.push_back({.name = "orders", .brokerName = "team/Orders"});
    for (const char* name : {"", "orders", "team/Orders", "team/Orders.dead"}) {
        EXPECT_EQ(cli::chooseQueue(app, name).value_or({}).name, "orders") << name;
    }
    queues.push_back({.name = "mail"});
    EXPECT_EQ(cli::chooseQueue(app, "").error().message,
              "shop has several queues: name one of orders, mail");
    EXPECT_EQ(cli::chooseQueue(app, "x").error().message,
              "shop has no queue \"x\": name one of orders, mail");
}

TEST(DeadLetters, RabbitMq4HasADeliveryLimitUnlessItIsLifted) {
    auto limited = [](const char* queue, const char* version) {
        return cli::hasDeliveryLimit(*base::parseJson(queue), version);
    };
    EXPECT_TRUE(limited("{}", "4.3.6"));
    EXPECT_TRUE(limited("{}", ""));
    EXPECT_FALSE(limited("{}", "3.10.8"));
    EXPECT_FALSE(limited(R"({"effective_policy_definition": {"delivery-limit": -1}})", "4.3.6"));
    EXPECT_TRUE(limited(R"({"effective_policy_definition": {"delivery-limit": 5}})", "3.10.8"));
    EXPECT_TRUE(limited(R"({"effective_policy_definition": {"delivery-limit": -1},
                            "arguments": {"x-delivery-limit": 0}})",
                        "4.3.6"));
}

TEST(DeadLetters, ABodyIsPrintedWithoutLoss) {
    auto shown = [](const std::string& body) {
        const auto letter = cli::deadLetterJson(base::Json::object(), body);
        return base::textAt(letter, "/bodyEncoding") + " " + base::textAt(letter, "/body");
    };
    EXPECT_EQ(shown("größe\n"), "text größe\n");
    EXPECT_EQ(shown("\xff\xfe"), "base64 //4=");
    EXPECT_EQ(shown(std::string(1, '\0')), "base64 AA==");
}

TEST(DeadLetters, TheTextSaysWhyAndWhenAMessageDied) {
    const auto properties = *base::parseJson(R"({"message_id": "m1",
        "headers": {"x-death": [{"reason": "rejected", "time": 86400}]}})");
    EXPECT_EQ(cli::deadLetterText(cli::deadLetterJson(properties, "a\nb")),
              "rejected at 1970-01-02T00:00:00Z, 3 bytes, message_id m1\n  a\\nb\n");
}

}  // namespace
