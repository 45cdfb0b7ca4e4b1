#include "base/decimal.h"

#include <gtest/gtest.h>

namespace decimal_test {
namespace {

TEST(DecimalNumber, ReadsTheWholeText) {
    EXPECT_EQ(base::decimalNumber("0"), 0.0);
    EXPECT_EQ(base::decimalNumber("-1.5e+3"), -1500.0);
    EXPECT_EQ(base::decimalNumber(".25"), 0.25);
    EXPECT_EQ(base::decimalNumber("5e-324"), 5e-324);
    EXPECT_EQ(base::decimalNumber(std::string_view("123", 2)), 12.0);
}

TEST(DecimalNumber, RefusesWhatOnlyStrtodAccepts) {
    for (const char* text :
         {"", ".", " 1", "1 ", "+1", "0x10", "inf", "nan", "1e", "7.4.1", "1e999", "1e-999"}) {
        EXPECT_EQ(base::decimalNumber(text), std::nullopt) << text;
    }
}

}  // namespace
}  // namespace decimal_test
