// Which release runs again, and what of the spec that changes.
#include "cli/release/rollback_command.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

using base::Json;
using testing::HasSubstr;

Json replicaSet(const char* deployment, const char* revision, Json web) {
    web["name"] = "web";
    return {
        {"metadata",
         {{"annotations", {{"deployment.kubernetes.io/revision", revision}}},
          {"ownerReferences", Json::array({{{"name", deployment}, {"controller", true}}})}}},
        {"spec",
         {{"template",
           {{"spec", {{"containers", Json::array({{{"name", "mesh"}, {"image", "m"}}, web})}}}}}}}};
}

const std::vector<Json> kKept{
    replicaSet("shop-web-z1", "2", {{"image", "shop:2"}}),
    replicaSet("shop-web-z1", "3", {{"image", "shop:3"}}),
    replicaSet("shop-web-z1", "1", {{"image", "shop:1"}, {"args", {"-v"}}}),
    replicaSet("shop-web-z2", "9", {{"image", "shop:9"}})};

Json shopWith(const Json& web) {
    return {{"metadata", {{"name", "shop"}}}, {"spec", {{"web", web}}}};
}

TEST(Rollback, GoesToTheReleaseBefore) {
    auto earlier = cli::earlierRelease(shopWith({{"image", "shop:3"}}), kKept, 0);
    ASSERT_TRUE(earlier);
    EXPECT_EQ(earlier->revision, 2);
    EXPECT_EQ(earlier->patch["spec"]["web"],
              (Json{{"image", "shop:2"}, {"command", nullptr}, {"args", nullptr}}));
    // A release that never got a pod is not among them.
    EXPECT_EQ(cli::earlierRelease(shopWith({{"image", "shop:4"}}), kKept, 0)->revision, 3);
}

TEST(Rollback, SkipsReleasesThatNeverServed) {
    auto shop = shopWith({{"image", "shop:3"}});
    shop["status"]["web"]["releases"] = Json::parse(R"([
        {"number": 1, "image": "shop:1", "outcome": "Released"},
        {"number": 2, "image": "shop:2", "outcome": "Superseded"}])");
    EXPECT_EQ(cli::earlierRelease(shop, kKept, 0)->image, "shop:1");
    EXPECT_EQ(cli::earlierRelease(shop, kKept, 2)->image, "shop:2");

    auto kept = kKept;
    kept.push_back(replicaSet("shop-web-z1", "4", {{"image", "shop:1"}, {"args", {"-typo"}}}));
    const plan::RecordedRelease first{.number = 1, .settings = {{"web.args", {"-v"}}}};
    EXPECT_EQ(cli::earlierRelease(shop, kept, 0, {first})->revision, 1);

    shop["status"]["web"]["releases"].erase(0);
    EXPECT_FALSE(cli::earlierRelease(shop, kept, 0));
    kept[2]["status"]["availableReplicas"] = 2;
    EXPECT_EQ(cli::earlierRelease(shop, kept, 0)->revision, 1);
}

TEST(Rollback, GoesToARevision) {
    auto earlier = cli::earlierRelease(shopWith({{"image", "shop:3"}}), kKept, 1);
    ASSERT_TRUE(earlier);
    EXPECT_EQ(earlier->image, "shop:1");
    EXPECT_EQ(earlier->patch["spec"]["web"]["args"], Json::array({"-v"}));
}

TEST(Rollback, NamesTheRevisionsThatThereAre) {
    auto unknown = cli::earlierRelease(shopWith({{"image", "shop:3"}}), kKept, 9);
    ASSERT_FALSE(unknown);
    EXPECT_THAT(unknown.error().message, HasSubstr("3 (shop:3), 2 (shop:2), 1 (shop:1)"));
    auto first = cli::earlierRelease(shopWith({{"image", "shop:1"}}),
                                     {replicaSet("shop-web", "1", {{"image", "shop:1"}})}, 0);
    ASSERT_FALSE(first);
    EXPECT_THAT(first.error().message, HasSubstr("no other release"));
}

}  // namespace
