// A cache of Redis 7.4 that gets the default series, with real servers of both.
#include <gmock/gmock.h>

#include "api/default_images.h"
#include "plan/cache/fixture.h"
#include "plan/common/image_tag.h"

namespace cache_series_test {
namespace {

using cache_test::kKeys;
using testing::HasSubstr;

class CacheSeries : public cache_test::CacheMembers {
  protected:
    void SetUp() override {
        constexpr int kUnavailable = 77;
        for (auto [series, folder] : {std::pair{std::string("7.4"), &old_}, {series_, &new_}}) {
            const auto fetched = e2e::run({FETCH_SERVER, "redis-" + series});
            if (fetched.exitCode == kUnavailable) {
                GTEST_SKIP() << fetched.err;
            }
            ASSERT_TRUE(fetched.ok()) << fetched.err;
            *folder = fetched.out.substr(0, fetched.out.find('\n')) + "/bin";
        }
    }

    cache_test::Settings onOldSeries(bool appendOnly) const {
        return {.appendOnly = appendOnly, .environment = {"PATH=" + old_ + ":/usr/bin:/bin"}};
    }

    void expectSeries(size_t place, const std::string& series) {
        EXPECT_THAT(members_->admin(place, {"info", "server"}),
                    HasSubstr("redis_version:" + series + "."));
    }

    // In the operator's order: the primary is last. A key is written after each member.
    void expectRollingRestartToKeepAll(bool appendOnly) {
        ASSERT_NO_FATAL_FAILURE(begin(onOldSeries(appendOnly)));
        const size_t primary = leader();
        members_->useProgramsIn(new_);
        for (const size_t place : {(primary + 1) % 3, (primary + 2) % 3, primary}) {
            expectSeries(place, "7.4");
            members_->stop(place);
            if (!appendOnly) {
                members_->forget(place);
            }
            members_->start(place);
            ASSERT_TRUE(members_->settled());
            expectSeries(place, series_);
            members_->fill(leader(), "after" + std::to_string(place), 1);
        }
        EXPECT_TRUE(eventually([&] { return allHave(kKeys + 3); }));
    }

    const std::string series_ = plan::seriesText(plan::imageTagOf(api::kRedisImage).version);
    std::string old_;
    std::string new_;
};

TEST_F(CacheSeries, RollingRestartKeepsTheDataInMemory) {
    expectRollingRestartToKeepAll(false);
}

TEST_F(CacheSeries, RollingRestartKeepsTheDataOnVolumes) {
    expectRollingRestartToKeepAll(true);
}

TEST_F(CacheSeries, ADowngradeIsRefusedAndLeavesTheFiles) {
    ASSERT_NO_FATAL_FAILURE(beginSingle(onOldSeries(true)));
    const auto restartWith = [&](const std::string& programs) {
        members_->killRedis(0);
        members_->useProgramsIn(programs);
        members_->startRedis(0);
    };
    const auto hasAllKeys = [&] { return members_->keys(0) == kKeys; };
    restartWith(new_);
    ASSERT_TRUE(eventually(hasAllKeys));
    members_->admin(0, {"bgrewriteaof"});
    ASSERT_TRUE(eventually([&] { return members_->log(0).contains("rewrite finished"); }));
    restartWith(old_);
    EXPECT_TRUE(eventually([&] { return members_->log(0).contains("a newer Redis wrote"); }));
    restartWith(new_);
    EXPECT_TRUE(eventually(hasAllKeys));
}

}  // namespace
}  // namespace cache_series_test
