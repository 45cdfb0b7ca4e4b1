// The images of tiers that name none.
#include <gmock/gmock.h>

#include <map>
#include <string>

#include "api/scalable_app.h"
#include "support/files.h"

namespace {

using base::Json;

// By the field.
std::map<std::string, std::string> defaultImages() {
    api::Problem problem;
    const Json described = api::describeScalableApp(problem);
    std::map<std::string, std::string> out;
    for (const auto& [clause, field] :
         described.at("properties").at("spec").at("properties").items()) {
        auto image = base::textAt(field, "/properties/image/default");
        if (!image.empty()) {
            out[clause] = image;
        }
    }
    return out;
}

// tests/servers/record.py compares them with the versions on which the tests have passed.
TEST(DefaultImages, AreFullVersions) {
    auto images = defaultImages();
    EXPECT_EQ(images.size(), 5U);
    for (const auto& [tier, image] : images) {
        const std::string numbers = tier == "database" ? "1" : "2";
        EXPECT_THAT(image,
                    testing::MatchesRegex("[a-z]+:[0-9]+([.][0-9]+){" + numbers + "}(-[a-z]+)?"));
    }
}

// Databases of release 0.8 that name no image have data of this version.
TEST(DefaultImages, IncludeOneForPostgres17) {
    EXPECT_THAT(api::Database().earlierImages,
                testing::Contains(testing::MatchesRegex("postgres:17[.][0-9]+")));
}

// What the API server stores would stay when the operator has another one.
TEST(DefaultImages, AreToldToPeopleAndNotStored) {
    auto definition = support::contentOf(std::string(CRDS) + "/scalableapps.yaml");
    for (const auto& [tier, image] : defaultImages()) {
        EXPECT_NE(definition.find("Default: `" + image + "`."), std::string::npos) << tier;
        EXPECT_EQ(definition.find("default: " + image), std::string::npos) << tier;
    }
}

TEST(DefaultImages, DoNotReplaceATagWithoutAMinorVersion) {
    Json object{{"apiVersion", "scalableapp.dev/v1alpha1"},
                {"kind", "ScalableApp"},
                {"metadata", {{"name", "shop"}, {"namespace", "ns"}}},
                {"spec",
                 {{"web", {{"image", "shop:1"}}},
                  {"loadBalancer", {{"algorithm", "RoundRobin"}, {"image", "haproxy:2"}}},
                  {"cdn",
                   {{"image", "nginx:1"},
                    {"paths", Json::array({{{"match", "/a"}, {"ttlSeconds", 1}}})}}}}}};
    auto app = api::parseScalableApp(object);
    ASSERT_TRUE(app) << app.error().message;
    EXPECT_EQ(app->loadBalancer.image, "haproxy:2");
    EXPECT_EQ(app->cdn->image, "nginx:1");
}

}  // namespace
