// Every field of the spec is part of a release unless it is named here.
#include <gmock/gmock.h>

#include <regex>

#include "cli/release/settings_rollback.h"
#include "plan/diff.h"
#include "plan/release/canary_cluster.h"
#include "plan/release/candidate.h"
#include "plan/release/release_record.h"
#include "plan/release/serving.h"
#include "support/spec_fields.h"

namespace release_fields_test {
namespace {

using base::Json;

bool isNamedIn(const std::regex& names, const std::string& path) {
    return std::regex_search(path, names, std::regex_constants::match_continuous);
}

// They take effect at once, and a rollback leaves them.
bool isOutsideRelease(const std::string& path) {
    static const std::regex kNames(
        R"((management|commonMetadata|deletionPolicy|progressDeadlineSeconds|maintenance|monitoring|copy|)"
        R"(zones|loadBalancer|resilience|cdn|geo|database|cache|queue|bucket|)"
        R"(web\.(replicas|autoscaling|canary|rollout|warmUpSeconds|restartOnConfigChange)|)"
        R"(workers\[\]\.(replicas|scaling)|(.*\.overrides\.)?imagePullSecrets|)"
        R"(migration\.(timeoutSeconds|shards|guard|env|resources|overrides))\b)");
    return isNamedIn(kNames, path);
}

// Part of a release, but a change of them alone starts no canary.
bool isUntestedByCanary(const std::string& path) {
    static const std::regex kNames(
        R"((runAsUser|fsGroup|allowRoot|workers|jobs|migration|)"
        R"(web\.(port|ports|health|drainSeconds|resources|volumes|initContainers|sidecars|overrides))\b)");
    return isNamedIn(kNames, path);
}

Json resourceWith(const Json& spec) {
    return {{"apiVersion", api::kApiVersion},
            {"kind", api::kKind},
            {"metadata", {{"name", "shop"}, {"generation", 1}}},
            {"spec", spec}};
}

api::ScalableApp appWith(const Json& spec) {
    return api::parseScalableApp(resourceWith(spec)).value();
}

std::string idWithCanary(api::ScalableApp app) {
    app.web.canary.emplace();
    return plan::canaryReleaseId(app);
}

TEST(ReleaseFields, AreRecordedHeldRolledBackAndTested) {
    int tried = 0;
    for (const auto& field : test::specFields(test::specSchema(CRDS))) {
        if (isOutsideRelease(field.path) || field.specs[0] == field.specs[1]) {
            continue;
        }
        SCOPED_TRACE(field.path);
        const auto serving = appWith(field.specs[0]);
        const auto candidate = appWith(field.specs[1]);
        const auto recorded = plan::releaseSettings(serving);
        const auto changesOf = [&](const api::ScalableApp& app) {
            return plan::differingSettings(recorded, plan::releaseSettings(app));
        };
        ASSERT_THAT(changesOf(candidate), testing::Not(testing::IsEmpty())) << "not recorded";
        // The migration is what holds the others.
        if (!field.path.starts_with("migration")) {
            EXPECT_THAT(changesOf(plan::withServingRelease(candidate, serving)),
                        testing::IsEmpty());
        }
        const auto resource = resourceWith(field.specs[1]);
        const auto back = cli::planRollback(resource, {{.number = 1, .settings = recorded}}, 1);
        ASSERT_TRUE(back) << back.error().message;
        EXPECT_THAT(changesOf(appWith(resource.patch(back->patch)["spec"])), testing::IsEmpty());
        EXPECT_EQ(idWithCanary(serving) == idWithCanary(candidate), isUntestedByCanary(field.path));
        ++tried;
    }
    EXPECT_GT(tried, 200);
}

TEST(ReleaseFields, KeepTheRecordAndTheIdThatOperator06Stored) {
    auto app = plan_test::app(R"({"image":"shop:1"})", R"({"env":[{"name":"A","value":"1"}],
        "runAsUser":7,"fsGroup":8,"allowRoot":true,"cache":{}})");
    const auto content = base::parseJson(R"({"image":"shop:1","command":[],"args":[],"env":[],
        "envFrom":[],"sharedEnv":[{"name":"A","value":"1"}],"sharedEnvFrom":[]})");
    EXPECT_EQ(plan::canaryReleaseId(app), plan::intentHash(*content).substr(0, 10));
    app.libpqTimeouts = true;
    EXPECT_EQ(plan::canaryReleaseId(app), plan::intentHash(*content).substr(0, 10));
    EXPECT_THAT(
        base::dumpJson(plan::releaseSettings(app)),
        testing::StartsWith(R"({"env":[{"name":"A","value":"1"}],"runAsUser":7,"fsGroup":8,)"
                            R"("allowRoot":true,"libpqTimeouts":true,"tiers":["cache"],)"
                            R"("web.image":"shop:1",)"));
}

// An application with `libpqTimeouts` whose ids are those that operator 0.6 gave it.
class ReleaseIdOfOperator06 : public plan_test::CanaryCluster {
  protected:
    void SetUp() override {
        begin(kWeb, R"({"libpqTimeouts":true})");
        (*cluster_.find("Deployment",
                        "shop-web"))["metadata"]["annotations"][plan::kReleaseIdAnnotation] =
            plainId();
        cluster_.app.remembered.canary["stableRelease"] = plainId();
        steps();
    }

    std::string plainId() const {
        auto app = cluster_.app;
        app.libpqTimeouts = false;
        return plan::canaryReleaseId(app);
    }

    void setTimeouts(bool value) {
        auto spec = *cluster_.app.rawSpec;
        spec["libpqTimeouts"] = value;
        cluster_.app.rawSpec = std::make_shared<const Json>(spec);
        cluster_.app.libpqTimeouts = value;
        ++cluster_.app.generation;
        steps();
    }

    bool hasTimeouts(const char* deployment) {
        return cluster_.find("Deployment", deployment)->at("spec").dump().find("PGSERVICE") !=
               std::string::npos;
    }
};

TEST_F(ReleaseIdOfOperator06, StaysAndStartsNoTest) {
    EXPECT_EQ(recordedStep(), "Idle");
    EXPECT_EQ(said("stableRelease"), plainId());
    EXPECT_EQ(said("previousRelease"), "");
    EXPECT_EQ(
        plan::annotationOf(*cluster_.find("Deployment", "shop-web"), plan::kReleaseIdAnnotation),
        plainId());
}

TEST_F(ReleaseIdOfOperator06, IsAlsoThatOfTheReleaseInTheTest) {
    test();
    EXPECT_EQ(said("release"), plainId());
    request("abort");
    cluster_.app.remember(Json::object());
    steps();
    EXPECT_EQ(recordedStep(), "Withdrawn");
    EXPECT_EQ(said("release"), plainId());
}

TEST_F(ReleaseIdOfOperator06, LeavesAChangeOfTheFieldItsTest) {
    setTimeouts(false);
    ASSERT_EQ(recordedStep(), "Testing");
    EXPECT_TRUE(hasTimeouts("shop-web"));
    EXPECT_FALSE(hasTimeouts("shop-canary"));
    const auto tested = said("release");
    request("promote");
    EXPECT_EQ(recordedStep(), "Promoted");
    EXPECT_EQ(said("stableRelease"), tested);
    EXPECT_FALSE(hasTimeouts("shop-web"));
    setTimeouts(true);
    EXPECT_EQ(said("reason"), "Rollback");
    EXPECT_EQ(said("stableRelease"), plainId());
}

}  // namespace
}  // namespace release_fields_test
