#include "base/text.h"

#include <gtest/gtest.h>

namespace {

TEST(OneLine, ShowsControlCharactersInsteadOfObeyingThem) {
    EXPECT_EQ(base::oneLine("plain, caf\xc3\xa9 \"quoted\""), "plain, caf\xc3\xa9 \"quoted\"");
    EXPECT_EQ(base::oneLine("a\nb\r\tc"), "a\\nb\\r\\tc");
    EXPECT_EQ(base::oneLine(std::string_view("\x1b[2J\0\x7f", 6)), "\\x1b[2J\\x00\\x7f");
}

TEST(CutUtf8, NeverSplitsACharacter) {
    EXPECT_EQ(base::cutUtf8("a€b", 0), "");
    EXPECT_EQ(base::cutUtf8("a€b", 3), "a");
    EXPECT_EQ(base::cutUtf8("a€b", 4), "a€");
    EXPECT_EQ(base::cutUtf8("a€b", 9), "a€b");
}

TEST(Utf8, TheFirstInvalidSequenceIsFound) {
    EXPECT_TRUE(base::isUtf8(""));
    EXPECT_TRUE(base::isUtf8("a€\U0001F600"));
    // Windows-1252, a cut character, an overlong form and a surrogate
    for (const char* invalid : {"\xe9 ", "\xe2\x82", "\xe0\x80\x80", "\xed\xa0\x80"}) {
        EXPECT_EQ(base::findInvalidUtf8(std::string("€") + invalid), 3U);
    }
}

TEST(Utf8, ACodePointIsAppended) {
    std::string text;
    for (const char32_t codePoint : std::u32string(U"aé€\U0001F600")) {
        base::appendUtf8(text, codePoint);
    }
    EXPECT_EQ(text, "aé€\U0001F600");
}

}  // namespace
