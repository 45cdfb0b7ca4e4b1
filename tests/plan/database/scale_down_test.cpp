// A scale-down keeps a former primary until the archive has its WAL.
#include <gmock/gmock.h>

#include "plan/database/members.h"

namespace database_test {
namespace {

using namespace std::chrono_literals;

class ScaleDownWithBackups : public testing::Test {
  protected:
    // The members that are left of two, if the last one is in that condition.
    int64_t membersWith(const Condition& last) {
        auto seen = running(before_, {{"leader"}, {"replica", last}});
        seen.now += later_;
        planned_ = plan::planApp(shop_, seen);
        shop_.remember(planned_.status);
        return find(planned_, "StatefulSet", "shop-pg")->at("spec").at("replicas").get<int64_t>();
    }

    api::ScalableApp before_ = app(R"({"replicas": 1, "backup": {}})");
    api::ScalableApp shop_ = app(R"({"replicas": 0, "backup": {}})");
    std::chrono::seconds later_{0};
    plan::Plan planned_;
};

TEST_F(ScaleDownWithBackups, WaitsWhileTheMemberSendsWal) {
    for (const char* tags : {R"({"unarchivedWal": true})", R"({"completesArchive": true})"}) {
        EXPECT_EQ(membersWith({.tags = tags}), 2);
        EXPECT_EQ(base::textAt(planned_.status, "/operations/0/step"), "Archiving");
        later_ += 2h;
    }
    EXPECT_THAT(conditionOf(planned_, "DatabaseReady", "message"),
                testing::HasSubstr("shop-pg-1 stays until it has archived its WAL"));
    EXPECT_EQ(membersWith({}), 1);
}

TEST_F(ScaleDownWithBackups, WaitsFiveMinutesForAMemberThatDoesNotStream) {
    const Condition stopped{.ready = false, .state = "stopped"};
    EXPECT_EQ(membersWith(stopped), 2);
    later_ = 299s;
    EXPECT_EQ(membersWith(stopped), 2);
    EXPECT_LE(planned_.requeueAfter, 2s);
    later_ = 300s;
    EXPECT_EQ(membersWith(stopped), 1);
}

TEST_F(ScaleDownWithBackups, DoesNotWaitForAMemberWithoutDataOrWithoutAnArchive) {
    EXPECT_EQ(membersWith({.ready = false, .state = "creating replica"}), 1);
    shop_ = app(R"({"replicas": 0})");
    EXPECT_EQ(membersWith({.ready = false, .state = "stopped"}), 1);
}

}  // namespace
}  // namespace database_test
