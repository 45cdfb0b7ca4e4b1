// `release status|promote|abort|retry`, and what other verbs make of a canary.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/page/figures.h"
#include "cli/stub_cluster.h"

namespace canary_command_test {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kDeployment = "/apis/apps/v1/namespaces/ns/deployments/shop-canary";

class CanaryVerbs : public testing::Test {
  protected:
    e2e::RunResult run(const std::string& step, const std::vector<std::string>& args) {
        shop_["status"]["canary"]["step"] = step;
        cluster_.answer(cli_test::kShopPath, {{200, shop_}});
        cluster_.answer(kDeployment, {{200,
                                       {{"apiVersion", "apps/v1"},
                                        {"kind", "Deployment"},
                                        {"metadata", {{"name", "shop-canary"}}}}}});
        return cluster_.runWithFailingKubectl(args);
    }

    std::string patches() const {
        std::string out;
        for (const auto& request : cluster_.requests()) {
            out += request.method == "PATCH" ? request.target + " " + request.body + "\n" : "";
        }
        return out;
    }

    cli_test::StubCluster cluster_;
    base::Json shop_ = base::parseJson(R"({"apiVersion":"scalableapp.dev/v1alpha1",
        "kind":"ScalableApp","metadata":{"name":"shop","namespace":"ns","uid":"u","generation":4},
        "spec":{"web":{"image":"shop:2","canary":{}},"database":{}},
        "status":{"observedGeneration":4,"canary":{"release":"abc","image":"shop:2","percent":25,
          "new":{"visitors":12,"failed":9,"slow":0},"old":{"visitors":40,"failed":0,"slow":1}}}})")
                           .value();
};

TEST_F(CanaryVerbs, StatusShowsBothSidesAndTheVerbsThatApply) {
    EXPECT_THAT(run("Withdrawn", {"release", "status", "shop"}).out,
                AllOf(HasSubstr("shop:2: Withdrawn"), ContainsRegex("new +12 +9 +0"),
                      ContainsRegex("old +40 +0 +1"), HasSubstr("release retry shop -n ns"),
                      Not(HasSubstr("abort"))));
    EXPECT_THAT(run("Testing", {"release", "status", "shop", "-o", "json"}).out,
                HasSubstr(R"("step": "Testing")"));
}

TEST_F(CanaryVerbs, ARequestNamesTheReleaseAndLeavesTheSpecAlone) {
    for (const auto& [step, verb] :
         {std::pair{"Testing", "abort"}, {"Testing", "promote"}, {"Withdrawn", "retry"}}) {
        const auto done = run(step, {"release", verb, "shop", "-o", "json"});
        EXPECT_TRUE(base::parseJson(done.out).ok()) << done.out;
        EXPECT_EQ(done.exitCode, 0) << done.err;
        EXPECT_THAT(patches(), HasSubstr(std::string("canary-request\":\"") + verb + " abc"));
    }
    EXPECT_THAT(patches(), AllOf(HasSubstr(kDeployment), Not(HasSubstr("scalableapps"))));
}

TEST_F(CanaryVerbs, ARequestThatCannotActIsRefusedWithARemedy) {
    const auto refusal = [&](const char* step, const char* verb) {
        const auto done = run(step, {"release", verb, "shop"});
        EXPECT_EQ(done.exitCode, 1) << step << " " << verb;
        return done.err;
    };
    EXPECT_THAT(refusal("Promoting", "abort"), HasSubstr("release rollback shop"));
    EXPECT_THAT(refusal("Testing", "retry"), HasSubstr("release status shop"));
    shop_["metadata"]["generation"] = 5;
    EXPECT_THAT(refusal("Testing", "promote"), HasSubstr("has not seen the last change"));
    shop_["spec"]["management"] = "Observe";
    EXPECT_THAT(refusal("Testing", "promote"), HasSubstr("resume shop"));
    shop_["spec"]["web"].erase("canary");
    EXPECT_THAT(refusal("Testing", "status"), HasSubstr("set `web.canary`"));
    EXPECT_EQ(patches(), "");
}

TEST_F(CanaryVerbs, RotateRefusesWhileTheOldPodsAreHeld) {
    for (const char* step : {"Testing", "Withdrawn"}) {
        const auto done = run(step, {"rotate", "shop"});
        EXPECT_EQ(done.exitCode, 1);
        EXPECT_THAT(done.err, HasSubstr("would miss the new passwords"));
    }
}

TEST_F(CanaryVerbs, TheLivePageShowsTheCounts) {
    EXPECT_THAT(base::dumpJson(cli::page::tierFigures(shop_, api::statusIn<api::AppStatus>(shop_),
                                                      {}, "canary", {})),
                AllOf(HasSubstr("9 of 12"), HasSubstr("0 of 40")));
}

}  // namespace
}  // namespace canary_command_test
