// The events by which the live page shows releases, migrations and rollbacks.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"

namespace {

using namespace plan_test;
using testing::ElementsAre;
using testing::IsEmpty;

class ReleaseEvents : public testing::Test {
  protected:
    // `ready`: how many pods of that image are ready; less than 0: all.
    std::vector<std::string> eventsWith(const std::string& image, int ready = -1) {
        auto shop = app(R"({"image":")" + image + R"("})");
        const auto seen = seenAfter(shop, ready);
        if (!last_.status.is_null()) {
            remember(shop, last_);
            shop.remember(last_.status);
        }
        last_ = plan::planApp(shop, seen);
        std::vector<std::string> out;
        for (const auto& event : last_.events) {
            if (event.action == "Release") {
                out.push_back(event.reason + " " + event.note);
            }
        }
        return out;
    }

  private:
    plan::Plan last_;
};

TEST_F(ReleaseEvents, EachStepIsReportedOnce) {
    EXPECT_THAT(eventsWith("shop:1"), IsEmpty());
    EXPECT_THAT(eventsWith("shop:2", 1),
                ElementsAre("ReleaseStarted web: shop:2 is replacing shop:1"));
    EXPECT_THAT(eventsWith("shop:2", 1), IsEmpty());
    EXPECT_THAT(eventsWith("shop:2"), ElementsAre("Released web: shop:2 has replaced shop:1"));
    EXPECT_THAT(eventsWith("shop:2"), IsEmpty());
    EXPECT_THAT(eventsWith("shop:1"), ElementsAre("RolledBack web: shop:1 has replaced shop:2"));
}

TEST_F(ReleaseEvents, ARolloutThatIsTakenBackIsARollback) {
    eventsWith("shop:1");
    eventsWith("shop:2", 0);
    EXPECT_THAT(eventsWith("shop:1"),
                ElementsAre(testing::StartsWith("RolledBack web: shop:1 stays")));
    EXPECT_THAT(eventsWith("shop:1"), IsEmpty());
}

}  // namespace
