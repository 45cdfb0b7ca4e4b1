#include "kube/text_delta.h"

#include <gtest/gtest.h>

#include <random>

namespace {

using kube::applyDelta;
using kube::deltaOf;
using kube::shapeOf;

TEST(TextDelta, GeneratedValuesAreNoPartOfAShape) {
    const auto shape = shapeOf(R"({"name":"web-x7k2p","ip":"10.1.2.3","phase":"Running"})");
    EXPECT_EQ(shapeOf(R"({"name":"web-bcdfg","ip":"10.200.2.31","phase":"Running"})"), shape);
    EXPECT_NE(shapeOf(R"({"name":"web-x7k2p","ip":"10.1.2.3","phase":"Pending"})"), shape);
    EXPECT_NE(shapeOf(R"({"name":"web-x7k2p","ip":["10.1.2.3"],"phase":"Running"})"), shape);
}

TEST(TextDelta, AUidTakesItsSixteenBytesOnceHoweverLongTheText) {
    auto text = [](const std::string& uid) { return uid + std::string(100'000, ' ') + uid + "}"; };
    const auto base = text("c13c73e4-4be4-45ed-a87a-6850bd66e14a");
    const auto twin = text("6a0ce6a8-1024-4841-bb9e-9e5e8806a6fe");
    EXPECT_LE(deltaOf(base, twin).size(), 16U + 5U);
    EXPECT_EQ(applyDelta(base, deltaOf(base, twin)), twin);
    EXPECT_EQ(deltaOf(base, base), "");
}

TEST(TextDelta, AnyTextComesBackFromAnyBase) {
    std::mt19937 random(1);
    auto some = [&](std::string_view alphabet, size_t most) {
        std::string out(random() % (most + 1), ' ');
        for (char& byte : out) {
            byte = alphabet[random() % alphabet.size()];
        }
        return out;
    };
    const std::string anything("09afgF-.:\", \\\1\xff\0", 16);
    for (int round = 0; round < 3000; ++round) {
        std::string base;
        std::string text;
        for (auto words = random() % 60; words > 0; --words) {
            base += some("09afg-", 4) + ",";
            text += some("09afg-", 4) + ",";
        }
        base += some(anything, 6);
        text += some(anything, 6);
        ASSERT_EQ(applyDelta(base, deltaOf(base, text)), text) << base;
    }
}

}  // namespace
