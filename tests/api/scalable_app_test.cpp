// The offline check: one table of cases (tests/api/cases) for it and for the API server, which the
// end-to-end tests try on the same files.
#include "api/scalable_app.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "api/fields.h"
#include "cli/common/yaml.h"
#include "support/files.h"

namespace {

using base::Json;
namespace fs = std::filesystem;

std::vector<fs::path> filesIn(const fs::path& folder) {
    std::vector<fs::path> out;
    for (const auto& entry : fs::directory_iterator(folder)) {
        out.push_back(entry.path());
    }
    std::sort(out.begin(), out.end());
    return out;
}

Json documentIn(const fs::path& path) {
    auto documents = cli::parseYaml(support::contentOf(path));
    EXPECT_TRUE(documents.ok() && documents->size() == 1) << path;
    return documents.ok() && !documents->empty() ? documents->front().value : Json();
}

Json minimal() {
    return {{"apiVersion", "scalableapp.dev/v1alpha1"},
            {"kind", "ScalableApp"},
            {"metadata", {{"name", "shop"}, {"namespace", "ns"}, {"uid", "u"}, {"generation", 7}}},
            {"spec", {{"web", {{"image", "shop:1"}}}}}};
}

TEST(ScalableApp, TakesWhatIsValid) {
    auto files = filesIn(fs::path(CASES) / "valid");
    ASSERT_FALSE(files.empty());
    for (const auto& file : files) {
        auto app = api::parseScalableApp(documentIn(file));
        EXPECT_TRUE(app.ok()) << file.filename() << ": " << (app ? "" : app.error().message);
    }
}

TEST(ScalableApp, RefusesWhatIsNotAndSaysWhy) {
    auto files = filesIn(fs::path(CASES) / "invalid");
    ASSERT_FALSE(files.empty());
    for (const auto& file : files) {
        std::string text = support::contentOf(file);
        std::string expected = text.substr(2, text.find('\n') - 2);
        auto app = api::parseScalableApp(documentIn(file));
        ASSERT_FALSE(app.ok()) << file.filename() << " was taken";
        EXPECT_NE(app.error().message.find(expected), std::string::npos)
            << file.filename() << ": expected «" << expected << "», got: " << app.error().message;
        EXPECT_EQ(app.error().message.find('\n'), std::string::npos) << "one line";
    }
}

TEST(ScalableApp, DefaultsAreFilledIn) {
    auto app = api::parseScalableApp(minimal());
    ASSERT_TRUE(app) << app.error().message;
    EXPECT_EQ(app->namespace_, "ns");
    EXPECT_EQ(app->uid, "u");
    EXPECT_EQ(app->generation, 7);
    EXPECT_EQ(app->management, api::Management::Manage);
    EXPECT_EQ(app->progressDeadlineSeconds, 600);
    EXPECT_EQ(app->web.port, 8080);
    EXPECT_EQ(app->web.drainSeconds, 5);
    EXPECT_EQ(app->web.health, (api::Health{"/healthz", "", std::nullopt, 60, {}}));
    EXPECT_EQ(app->web.leastReplicas(), 2);
    EXPECT_EQ(app->web.mostReplicas(), 2);
}

TEST(ScalableApp, UnknownFieldIsRefusedInAManifestAndIgnoredInAStoredObject) {
    Json object = minimal();
    object["spec"]["web"]["prot"] = 80;
    auto strict = api::parseScalableApp(object);
    ASSERT_FALSE(strict);
    EXPECT_EQ(strict.error().message, "unknown field \"spec.web.prot\": did you mean \"port\"?");
    EXPECT_TRUE(api::parseScalableApp(object, api::UnknownFields::Ignore));
}

TEST(ScalableApp, AMisspeltFieldIsToldBeforeTheOneThatIsMissingForIt) {
    Json object = minimal();
    object["spec"]["web"] = {{"imag", "shop:1"}, {"replicas", "3"}};
    auto app = api::parseScalableApp(object);
    ASSERT_FALSE(app);
    EXPECT_EQ(app.error().message,
              "spec.web.replicas: Invalid value: \"3\": must be a whole number\n"
              "unknown field \"spec.web.imag\": did you mean \"image\"?");
}

TEST(ScalableApp, EveryFieldThatIsWrongIsToldAndNoRuleThatOnlySuffersFromIt) {
    Json object = minimal();
    object["spec"]["web"] = {{"port", 0}, {"autoscaling", {{"minReplicas", 4}}}};
    auto app = api::parseScalableApp(object);
    ASSERT_FALSE(app);
    EXPECT_EQ(app.error().message,
              "spec.web.image: Required value: name the container image of the application\n"
              "spec.web.port: Invalid value: 0: must be between 1 and 65535\n"
              "spec.web.autoscaling.maxReplicas: Required value: say how many pods there may be at "
              "most");
}

TEST(ScalableApp, WrongKindIsNamed) {
    Json object = minimal();
    object["kind"] = "Deployment";
    auto app = api::parseScalableApp(object);
    ASSERT_FALSE(app);
    EXPECT_NE(app.error().message.find("kind: Unsupported value: \"Deployment\""),
              std::string::npos);
}

TEST(ScalableApp, NothingThrowsWhateverComes) {
    for (const Json& value : {Json(), Json(1), Json("x"), Json::array(), Json::object(),
                              Json{{"spec", 1}}, Json{{"spec", {{"web", Json::array()}}}}}) {
        EXPECT_FALSE(api::parseScalableApp(value));
    }
}

TEST(ScalableApp, PreviousConditionsAreKept) {
    Json object = minimal();
    object["status"]["conditions"] =
        Json::array({{{"type", "Ready"},
                      {"status", "True"},
                      {"reason", "Ready"},
                      {"message", "fine"},
                      {"observedGeneration", 6},
                      {"lastTransitionTime", "2026-01-01T00:00:00Z"}}});
    auto app = api::parseScalableApp(object);
    ASSERT_TRUE(app);
    ASSERT_EQ(app->status.conditions.size(), 1U);
    EXPECT_EQ(app->status.conditions[0].observedGeneration, 6);
}

TEST(DidYouMean, FindsTheCloseOneOnly) {
    EXPECT_EQ(api::didYouMean("repliacs", {"replicas", "resources"}), "replicas");
    EXPECT_EQ(api::didYouMean("Image", {"image", "port"}), "image");
    EXPECT_EQ(api::didYouMean("database", {"web", "management"}), "");
}

}  // namespace
