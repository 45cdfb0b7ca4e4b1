// An image that nobody named has to be there when a node pulls it, and to get its security fixes.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

#include "api/scalable_app.h"
#include "support/files.h"

namespace {

using base::Json;

// The full versions that Docker's official images keep up: library/ in docker-library/official-images,
// August 2026.
const std::set<std::string> kPublished{
    "haproxy:2.6.32", "haproxy:2.8.27", "haproxy:3.0.26", "haproxy:3.2.22", "haproxy:3.3.13",
    "haproxy:3.4.3",  "nginx:1.30.4",   "nginx:1.31.4",   "postgres:14.24", "postgres:15.19",
    "postgres:16.15", "postgres:17.11", "postgres:18.6",  "rabbitmq:4.0.9", "rabbitmq:4.1.8",
    "rabbitmq:4.2.9", "rabbitmq:4.3.5", "redis:6.2.24",   "redis:7.2.16",   "redis:7.4.11",
    "redis:8.2.9",    "redis:8.4.6",    "redis:8.6.6",    "redis:8.8.2",    "redis:8.10.1"};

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

TEST(DefaultImages, ArePublishedFullVersions) {
    auto images = defaultImages();
    EXPECT_EQ(images.size(), 5U);
    for (const auto& [tier, image] : images) {
        EXPECT_TRUE(kPublished.contains(image))
            << tier << ": " << image << " is no full version that gets updates";
    }
}

// Applications that name none have data of this version.
TEST(DefaultImages, TheDatabaseKeepsItsMajorVersion) {
    EXPECT_EQ(defaultImages()["database"].substr(0, 12), "postgres:17.");
}

// What the API server stores would stay when the operator has another one.
TEST(DefaultImages, AreToldToPeopleAndNotStored) {
    auto definition = support::contentOf(std::string(CRDS) + "/scalableapps.yaml");
    for (const auto& [tier, image] : defaultImages()) {
        EXPECT_NE(definition.find("Default: `" + image + "`."), std::string::npos) << tier;
        EXPECT_EQ(definition.find("default: " + image), std::string::npos) << tier;
    }
}

TEST(DefaultImages, ProxiesStoredWithTheFormerDefaultsGetTodays) {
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
    EXPECT_EQ(app->loadBalancer.image, defaultImages()["loadBalancer"]);
    EXPECT_EQ(app->cdn->image, defaultImages()["cdn"]);
    object["spec"]["loadBalancer"]["image"] = "images.example/haproxy:2";
    object["spec"]["cdn"]["image"] = "nginx:1.28";
    app = api::parseScalableApp(object);
    EXPECT_EQ(app->loadBalancer.image, "images.example/haproxy:2");
    EXPECT_EQ(app->cdn->image, "nginx:1.28");
}

}  // namespace
