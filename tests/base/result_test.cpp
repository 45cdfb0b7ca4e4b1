#include "base/result.h"

#include <gtest/gtest.h>

#include <memory>

namespace {

base::Result<int> parse(bool good) {
    if (!good) {
        return base::fail("no number");
    }
    return 7;
}

TEST(Result, HoldsAValueOrAnError) {
    auto good = parse(true);
    ASSERT_TRUE(good.ok());
    EXPECT_EQ(*good, 7);
    EXPECT_EQ(good.value_or(1), 7);
    auto bad = parse(false);
    ASSERT_FALSE(bad);
    EXPECT_EQ(bad.error().message, "no number");
    EXPECT_EQ(bad.value_or(1), 1);
}

TEST(Result, OfAnErrorTypeThatIsItselfAValueTypeIsNotConfused) {
    base::Result<std::string, std::string> bad = std::unexpected(std::string("e"));
    EXPECT_FALSE(bad.ok());
    base::Result<std::string, std::string> good = std::string("v");
    EXPECT_TRUE(good.ok());
}

TEST(Result, MovesWhatCannotBeCopied) {
    base::Result<std::unique_ptr<int>> made = std::make_unique<int>(3);
    std::unique_ptr<int> taken = std::move(made).value();
    EXPECT_EQ(*taken, 3);
}

TEST(Result, AskingForWhatIsNotThereThrows) {
    EXPECT_THROW(static_cast<void>(parse(false).value()), std::bad_expected_access<base::Error>);
    EXPECT_THROW(static_cast<void>(parse(true).error()), std::logic_error);
}

TEST(Result, DereferencingAFailureThrows) {
    using Thrown = std::bad_expected_access<base::Error>;
    const base::Result<std::string> failed = base::fail("no text");
    EXPECT_THROW(static_cast<void>(*failed), Thrown);
    EXPECT_THROW(static_cast<void>(failed->size()), Thrown);
    EXPECT_THROW(static_cast<void>(*parse(false)), Thrown);
}

TEST(Status, IsGoodByItself) {
    base::Status good;
    EXPECT_TRUE(good.ok());
    base::Status bad = base::fail("why");
    ASSERT_FALSE(bad.ok());
    EXPECT_EQ(bad.error().message, "why");
}

}  // namespace
