// Every field of the spec has the effects that its declaration states.
#include <gmock/gmock.h>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "api/selection.h"
#include "cli/everyday/rollout_step.h"
#include "cli/release/settings_rollback.h"
#include "plan/diff.h"
#include "plan/release/canary_cluster.h"
#include "plan/release/candidate.h"
#include "plan/release/release_record.h"
#include "plan/release/serving.h"
#include "plan/stateful/kept_template.h"
#include "support/spec_fields.h"

namespace release_fields_test {
namespace {

using base::Json;

// Returns the strongest effect of a field and its members. `path` may lead into a map.
api::Effect effectOf(std::string path) {
    while (api::declaredField(path) == nullptr) {
        path.resize(path.find_last_of(".["));
    }
    auto out = api::declaredField(path)->traits.effect;
    for (const auto& field : api::declaredFields()) {
        if (field.path.starts_with(path) &&
            field.path.find_first_of(".[", path.size()) == path.size()) {
            out = std::max(out, field.traits.effect);
        }
    }
    return out;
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
        if (effectOf(field.path) < api::Effect::Release || field.specs[0] == field.specs[1]) {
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
        EXPECT_EQ(idWithCanary(serving) == idWithCanary(candidate),
                  effectOf(field.path) != api::Effect::Tested);
        ++tried;
    }
    EXPECT_GT(tried, 200);
}

TEST(ReleaseFields, AllHaveTraits) {
    api::Problem problem;
    api::checkTraits(api::declaredFields(), problem);
    EXPECT_EQ(problem.text(), "");
}

TEST(ReleaseFields, AreRefusedWithoutADecision) {
    api::Walk walk;
    api::Problem problem;
    api::Fields web(walk, {.path = "web", .traits = api::section(api::kRelease), .byDefault = {}},
                    problem);
    std::string text;
    web.text("color", text, {1, 8}, "A color.");
    web[api::kRelease].text("secretName", text, {1, 8}, "A Secret.");
    web[api::kRelease].list("items", {.most = 1}, "Items.", [&](api::Fields& item) {
        item.text("name", text, {1, 8}, "A name.");
    });
    web[api::kRelease].object("health", "Probes.", [&](api::Fields& health) {
        health[api::kTested].text("path", text, {1, 8}, "A path.");
    });
    api::checkTraits(walk.listed, problem);
    for (const char* expected : {"web.color: declare its effects", "web.secretName: declare what",
                                 "web.items[].name: pass the vector", "0 fields are frozen",
                                 "web.health.path: a release consists of"}) {
        EXPECT_THAT(problem.text(), testing::HasSubstr(expected));
    }
}

// A new field joins a digest or the template inputs through such a selection.
TEST(ReleaseFields, AreWrittenOnlyIfTheyDifferFromTheirDefaults) {
    const api::Selection selection([](const api::Field& field) {
        return field.path == "cache.failoverAfterSeconds" ||
               field.path == "cache.overrides.tolerations[].tolerationSeconds";
    });
    auto app = plan_test::app(R"({"image":"shop:1"})",
                              R"({"cache":{"overrides":{"tolerations":[{"key":"a"}]}}})");
    EXPECT_EQ(base::dumpJson(selection.write(app)), "{}");
    app.cache->failoverAfterSeconds = 42;
    app.cache->overrides.tolerations[0].tolerationSeconds = 0;
    EXPECT_EQ(base::dumpJson(selection.write(app)),
              R"({"cache":{"failoverAfterSeconds":42,)"
              R"("overrides":{"tolerations":[{"tolerationSeconds":0}]}}})");
}

// A frozen field that joined the declared inputs would restart its servers during an upgrade.
TEST(ReleaseFields, JoinTheTemplateInputsUnlessTheyAreFrozen) {
    int tried = 0;
    for (const auto& field : test::specFields(test::specSchema(CRDS))) {
        const auto* declared = api::declaredField(field.path);
        if (declared == nullptr || declared->traits.restarts == 0 ||
            field.specs[0] == field.specs[1]) {
            continue;
        }
        const std::array apps{appWith(field.specs[0]), appWith(field.specs[1])};
        for (unsigned pods = 1; pods <= api::kLastPods; pods <<= 1U) {
            std::array<Json, 2> inputs;
            plan::addDeclaredInputs(apps[0], pods, inputs[0]);
            plan::addDeclaredInputs(apps[1], pods, inputs[1]);
            EXPECT_EQ(inputs[0] != inputs[1],
                      (declared->traits.restarts & pods) != 0 && !declared->traits.frozen)
                << field.path;
        }
        ++tried;
    }
    EXPECT_GT(tried, 50);
}

// The policy has to see each tier's overrides, and the hosts and the certificate of the entrance.
TEST(ReleaseFields, ThatNameAnAccountOrAPublicHostAreInTheAdmissionPolicy) {
    std::ostringstream policy;
    policy << std::ifstream(CRDS "/../charts/scalableapp/templates/admission.yaml").rdbuf();
    auto text = policy.str();
    std::erase(text, '?');
    int tried = 0;
    for (const auto& field : api::declaredFields()) {
        auto path = field.path;
        if (field.traits.names == api::Names::Account) {
            path.resize(path.rfind('.'));
        } else if (field.traits.names == api::Names::Nothing ||
                   !path.starts_with("loadBalancer.") || path.contains("imagePullSecrets")) {
            continue;
        }
        if (const auto list = path.find("[]"); list != std::string::npos) {
            path.replace(list, 2, ".orValue([]).map(each, each");
        }
        EXPECT_TRUE(text.contains("object.spec." + path)) << field.path;
        ++tried;
    }
    EXPECT_GE(tried, 15);
}

TEST(ReleaseFields, DoNotMakeDeployBlameAServer) {
    const auto resource = [](int number, const Json& more) {
        auto out = resourceWith({{"web", {{"image", "shop:1"}}}, {"cache", Json::object()}});
        out["spec"].update(more);
        out["status"]["web"]["releases"].push_back({{"number", number}});
        out["status"]["conditions"].push_back({{"type", "CacheReady"}, {"status", "True"}});
        return out;
    };
    const api::CauseStatus cause{.tier = "cache", .reason = "Unschedulable"};
    const auto before = resource(1, Json::object());
    for (const Json& more : {Json{{"runAsUser", 1000}}, Json{{"fsGroup", 1000}},
                             Json{{"allowRoot", true}}, Json{{"libpqTimeouts", true}}}) {
        EXPECT_TRUE(cli::isInUnaffectedServer({before}, {resource(2, more)}, cause)) << more;
    }
    EXPECT_FALSE(cli::isInUnaffectedServer(
        {before}, {resource(2, {{"cache", {{"memoryMiB", 512}}}})}, cause));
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
        cluster_.app.status.canary.edit().stableRelease = plainId();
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
