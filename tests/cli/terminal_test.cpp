#include "cli/common/terminal.h"

#include <gtest/gtest.h>

#include <sstream>

namespace {

std::string shown(const std::vector<std::string>& pieces) {
    std::ostringstream out;
    {
        cli::ShownText filter(out);
        for (const auto& piece : pieces) {
            out << piece;
        }
    }
    return out.str();
}

TEST(ShownText, OwnTextAndColoursPass) {
    const std::string own = "a\tb\n\033[31mnot ready\033[0m caf\xc3\xa9 \xc2\xa9 \xe2\x9c\x94\n";
    EXPECT_EQ(shown({own}), own);
}

TEST(ShownText, WhatWouldSteerATerminalIsShown) {
    EXPECT_EQ(shown({"\033[2Jall is well"}), "\\u001b[2Jall is well");
    EXPECT_EQ(shown({"not ready\rready\a\x7f"}), "not ready\\u000dready\\u0007\\u007f");
    EXPECT_EQ(shown({"\033]0;title\a"}), "\\u001b]0;title\\u0007");
    EXPECT_EQ(shown({"\xc2\x9b", "2J"}), "\\u009b2J");
    EXPECT_EQ(shown({"\033\033[32mx"}), "\\u001b\033[32mx");
}

TEST(ShownText, ASequenceMayComeInPieces) {
    EXPECT_EQ(shown({"\033", "[3", "1", "m", "x"}), "\033[31mx");
    EXPECT_EQ(shown({"\033[", "3", "3mx"}), "\\u001b[33mx");
    EXPECT_EQ(shown({"\xc2", "\xa9"}), "\xc2\xa9");
    EXPECT_EQ(shown({"cut \033[3"}), "cut \\u001b[3");
}

}  // namespace
