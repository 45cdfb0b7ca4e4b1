// A member's volume warns while there is time, and nothing else of the database grows without a bound.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/age.h"
#include "plan/database/members.h"
#include "plan/database/two_clusters.h"

namespace database_test {
namespace {

using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;

// The file system of a PVC of 10 GiB, unless another size is given.
std::string volumeTag(int64_t usedPercent, int64_t sizeMiB = 10'000,
                      const std::string& more = "{}") {
    auto tags = *base::parseJson(more);
    tags["volume"] = {{"sizeMiB", sizeMiB}, {"freeMiB", sizeMiB * (100 - usedPercent) / 100}};
    return base::dumpJson(tags);
}

class MemberVolumes : public testing::Test {
  protected:
    void use(const std::string& storage) {
        shop_ = app(R"({"replicas": 1, "storage": )" + storage + "}");
    }

    std::string warningsAfter(const std::string& ofPrimary, const std::string& ofStandby = "") {
        const auto seen = running(
            shop_, {{"leader", {.tags = ofPrimary}}, {"sync_standby", {.tags = ofStandby}}});
        shop_.remember(plan::planApp(shop_, seen).status);
        std::string out;
        for (const auto& warning : shop_.status.warnings) {
            if (warning.reason == "VolumeAlmostFull") {
                out += warning.message;
            }
        }
        return out;
    }

    api::ScalableApp shop_ = app(R"({"replicas": 1, "storage": {"sizeGiB": 10}})");
};

TEST_F(MemberVolumes, WarnAtFourFifthsAndRewriteNoStatusWhileTheLevelHovers) {
    EXPECT_EQ(warningsAfter(volumeTag(79), volumeTag(79)), "");
    const auto warned = warningsAfter(volumeTag(79), volumeTag(80));
    EXPECT_THAT(warned, AllOf(HasSubstr("PVC data-shop-pg-1 "),
                              EndsWith(": raise `database.storage.sizeGiB` above 10")));
    const auto status = api::toJson(shop_.status);
    for (const auto& ofStandby : {volumeTag(78), volumeTag(97), std::string(), volumeTag(70)}) {
        warningsAfter(volumeTag(85), ofStandby);
        EXPECT_EQ(api::toJson(shop_.status), status) << ofStandby;
    }
    EXPECT_THAT(warningsAfter(volumeTag(85), volumeTag(69)), HasSubstr("PVC data-shop-pg-0 "));
    EXPECT_EQ(warningsAfter(volumeTag(69), volumeTag(79)), "");
}

TEST_F(MemberVolumes, WithoutAReportGetNoWarning) {
    EXPECT_EQ(warningsAfter(R"({"usedMiB": 9900})"), "");
}

TEST_F(MemberVolumes, ThatWillGrowWarnOnlyWhenGrowthIsOverdue) {
    use(R"({"sizeGiB": 10, "maxSizeGiB": 20})");
    EXPECT_EQ(warningsAfter(volumeTag(93)), "");
    EXPECT_THAT(warningsAfter(volumeTag(50), volumeTag(95)), HasSubstr("automatic growth"));
    use(R"({"sizeGiB": 10, "maxSizeGiB": 10})");
    EXPECT_EQ(warningsAfter(volumeTag(88, 6700)), "") << "the tag is from before the last step";
    EXPECT_THAT(warningsAfter(volumeTag(80)), HasSubstr("`database.storage.maxSizeGiB` above 10"));
}

TEST_F(MemberVolumes, OnASharedDiskAreJudgedByTheSizeOfThePvc) {
    EXPECT_EQ(warningsAfter(volumeTag(98, 200'000)), "");
    EXPECT_THAT(warningsAfter(volumeTag(99, 200'000)),
                EndsWith(": make room on the disk that it shares with other volumes"));
}

TEST_F(MemberVolumes, NameWhatTakesSpaceForAWhileBeforeALargerSize) {
    for (const auto& [tags, remedy] :
         {std::pair(R"({"archive": {"stalledSince": 1}})", ": repair the backup repository"),
          {R"({"keptMajor": 16})", ": confirm the major upgrade"},
          {R"({"age": [{"reason": "VacuumHeldBack"}]})", ": end what holds VACUUM back"}}) {
        EXPECT_THAT(warningsAfter(volumeTag(85, 10'000, tags)), HasSubstr(remedy));
    }
}

using ShardVolumes = TwoClusters;

TEST_F(ShardVolumes, WarnToo) {
    furtherTags_["volume"] = {{"sizeMiB", 10'000}, {"freeMiB", 1000}};
    change(R"({"database": {"storage": {"sizeGiB": 10}}})");
    auto seen = observe();
    const auto name = "data-" + plan::clusterOf(app_, 1).name() + "-0";
    auto* claim = find(seen, "PersistentVolumeClaim", name);
    ASSERT_NE(claim, nullptr);
    (*claim)["status"]["capacity"]["storage"] = "10Gi";
    EXPECT_THAT(base::arrayAt(plan::planApp(app_, seen).status, "/warnings").dump(),
                HasSubstr("PVC " + name + " is almost full"));
}

TEST(DatabaseWarnings, OfVacuumAndExtensionsDoNotCountAsRunningOutOfIds) {
    const auto shop = app(R"({"replicas": 0})");
    for (const std::string reason : {"VacuumHeldBack", "ExtensionOutdated"}) {
        const auto tags = R"({"age": [{"message": "found", "reason": ")" + reason + R"("}]})";
        const auto plan = plan::planApp(shop, running(shop, {{"leader", {.tags = tags}}}));
        EXPECT_EQ(conditionOf(plan, "DatabaseReady", "status"), "True");
        EXPECT_EQ(base::textAt(plan.status, "/warnings/0/reason"), reason);
        EXPECT_TRUE(plan::ageMetric().values(statusOf(plan)).empty());
    }
}

TEST(DatabaseSettings, BoundTheHistoryOfARunningDatabaseWithoutARestart) {
    const auto shop = app(R"({"replicas": 0})");
    auto seen = running(shop, {{"leader"}});
    auto& answer = seen.answers["database/shop-pg-0/config"].body;
    auto earlier = *base::parseJson(answer);
    earlier.erase("max_timelines_history");
    answer = base::dumpJson(earlier);
    const auto plan = plan::planApp(shop, seen);
    EXPECT_EQ(base::intAt(settingsSent(plan), "/max_timelines_history"), 100);
    EXPECT_TRUE(plan.removals.empty());
}

}  // namespace
}  // namespace database_test
