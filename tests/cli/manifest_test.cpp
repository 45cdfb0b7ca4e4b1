#include "cli/common/manifest.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

cli::Manifests manifests(const std::string& text, const std::string& namespace_ = "") {
    cli::Manifests out;
    cli::addManifests(out, "shop.yaml", text, namespace_);
    return out;
}

constexpr const char* kGood = R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web:
    image: shop:1
)";

TEST(Manifest, AnAppIsReadWithItsPlace) {
    auto found = manifests(std::string("# first\n---\n") + kGood);
    ASSERT_TRUE(found.errors.empty()) << found.errors.front();
    ASSERT_EQ(found.apps.size(), 1U);
    EXPECT_EQ(found.apps[0].app.name, "shop");
    EXPECT_EQ(found.apps[0].origin, "shop.yaml:3");
}

TEST(Manifest, TheNamespaceIsTheOneGivenUnlessItNamesOne) {
    EXPECT_EQ(manifests(kGood, "here").apps.at(0).app.namespace_, "here");
    std::string own(kGood);
    own.replace(own.find("name: shop"), 10, "name: shop, namespace: there");
    EXPECT_EQ(manifests(own, "here").apps.at(0).app.namespace_, "there");
}

TEST(Manifest, ABrokenRuleNamesFileLineFieldAndRemedy) {
    std::string text(kGood);
    text += "    port: 0\n";
    auto found = manifests("a: 1\n---\n" + text);
    ASSERT_EQ(found.errors.size(), 1U);
    EXPECT_THAT(found.errors[0], StartsWith("shop.yaml:9: spec.web.port: "));
    EXPECT_TRUE(found.apps.empty());
}

TEST(Manifest, AMissingFieldIsReportedWhereItWouldStand) {
    auto found = manifests(
        "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\nmetadata: {name: shop}\nspec:\n"
        "  web:\n    port: 80\n");
    ASSERT_EQ(found.errors.size(), 1U);
    EXPECT_THAT(found.errors[0], HasSubstr("shop.yaml:6: spec.web"));
}

TEST(Manifest, AMisspelledFieldIsAnError) {
    auto found = manifests(std::string(kGood) + "    replica: 3\n");
    ASSERT_EQ(found.errors.size(), 1U);
    EXPECT_THAT(found.errors[0], StartsWith("shop.yaml:7: unknown field \"spec.web.replica\""));
}

TEST(Manifest, OtherKindsAreLeftOutAndNonObjectsAreErrors) {
    auto found = manifests(std::string("kind: Namespace\n---\n") + kGood + "---\n- a\n");
    EXPECT_EQ(found.apps.size(), 1U);
    EXPECT_THAT(found.skipped, ElementsAre("shop.yaml:1: Namespace"));
    ASSERT_EQ(found.errors.size(), 1U);
    EXPECT_THAT(found.errors[0], StartsWith("shop.yaml:10: not a Kubernetes object"));
}

TEST(Manifest, AListIsReadItemByItem) {
    auto found = manifests(
        "apiVersion: v1\nkind: List\nitems:\n- kind: Namespace\n"
        "- apiVersion: scalableapp.dev/v1alpha1\n  kind: ScalableApp\n  metadata: {name: shop}\n"
        "  spec:\n    web:\n      image: shop:1\n      port: 0\n");
    EXPECT_THAT(found.skipped, ElementsAre("shop.yaml:4: Namespace"));
    ASSERT_EQ(found.errors.size(), 1U);
    EXPECT_THAT(found.errors[0], StartsWith("shop.yaml:11: spec.web.port: "));
}

std::string errorOf(std::string from, const std::string& to) {
    std::string text(kGood);
    text.replace(text.find(from), from.size(), to);
    auto found = manifests(text);
    return found.errors.empty() ? "" : found.errors.front();
}

TEST(Manifest, CharactersThatAreNotWhatTheyLookLikeAreNamed) {
    EXPECT_THAT(errorOf("    image", "\timage"), HasSubstr("line 6: a tab: "));
    EXPECT_THAT(errorOf("    image", " \u00a0  image"), HasSubstr("a non-breaking space"));
    EXPECT_THAT(errorOf("image: ", "image:\u00a0"), HasSubstr("a non-breaking space"));
    EXPECT_THAT(errorOf("shop:1", "\u201cshop:1\u201d"),
                HasSubstr("shop.yaml:6: typographic quotes"));
    EXPECT_EQ(errorOf("shop:1", "shop:1\n    env: [{name: A, value: '\u201chi\u201d 1\u00a0kg'}]"),
              "")
        << "they are meant there";
}

TEST(Manifest, AnotherEncodingIsRefusedWithTheCause) {
    EXPECT_THAT(errorOf("shop:1",
                        "shop:1\n    env: [{name: A, value: Gr\xfc\xdf"
                        "e}]"),
                HasSubstr("line 7: not UTF-8"));
}

TEST(Manifest, ANumberWhereAQuantityBelongsIsExplained) {
    EXPECT_THAT(errorOf("shop:1", "shop:1\n    resources: {requests: {cpu: 0.5}}"),
                HasSubstr("Invalid value: 0.5: write 500m, or put it in quotes"));
}

TEST(Manifest, EveryErrorIsOneLine) {
    auto found = manifests("a: [1\n");
    ASSERT_EQ(found.errors.size(), 1U);
    EXPECT_THAT(found.errors[0], StartsWith("shop.yaml: line 2: "));
    EXPECT_EQ(found.errors[0].find('\n'), std::string::npos);
}

TEST(Manifest, AFileThatCannotBeReadSaysSo) {
    auto found = cli::readManifests({"/no/such/file.yaml"}, "");
    ASSERT_TRUE(found.unreadable);
    EXPECT_THAT(*found.unreadable, HasSubstr("/no/such/file.yaml"));
    // A folder without manifests.
    EXPECT_TRUE(cli::readManifests({"/proc/self/task"}, "").unreadable);
}

}  // namespace
