#include "base/label_selector.h"

#include <gtest/gtest.h>

#include "base/json.h"

namespace {

bool selectsShop(const std::string& selector) {
    return base::matchesSelector(*base::parseJson(selector), {{"app", "shop"}, {"tier", "web"}});
}

bool holdsForShop(const std::string& key, const std::string& op) {
    return selectsShop(R"({"matchExpressions":[{"key":")" + key + R"(","operator":")" + op +
                       R"(","values":["shop","x"]}]})");
}

TEST(LabelSelector, NeedsEveryLabel) {
    EXPECT_TRUE(selectsShop("{}"));
    EXPECT_FALSE(selectsShop("null"));
    EXPECT_TRUE(selectsShop(R"({"matchLabels":{"app":"shop"}})"));
    EXPECT_FALSE(selectsShop(R"({"matchLabels":{"app":"shop","tier":"db"}})"));
    EXPECT_FALSE(selectsShop(R"({"matchLabels":{"zone":""}})"));
}

TEST(LabelSelector, KnowsEveryOperator) {
    for (const std::string key : {"app", "tier", "zone"}) {
        EXPECT_EQ(holdsForShop(key, "In"), key == "app");
        EXPECT_EQ(holdsForShop(key, "NotIn"), key != "app");
        EXPECT_EQ(holdsForShop(key, "Exists"), key != "zone");
        EXPECT_EQ(holdsForShop(key, "DoesNotExist"), key == "zone");
    }
}

}  // namespace
