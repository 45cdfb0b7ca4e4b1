// What the operator does with the balancers' reports of outliers.
#include <gmock/gmock.h>

#include "plan/loadbalancer/haproxy/pods.h"
#include "plan/loadbalancer/outliers.h"
#include "plan/objects.h"

namespace balancer_outliers_test {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kAllWell = "reaches some busy\n";
constexpr const char* kFirstOut = "reaches some busy\nout 10.0.0.1:8080 failing\n";
constexpr const char* kSecondOut = "reaches some busy\nout [fd00::2]:8080 slow\n";

class BalancerOutliers : public testing::Test {
  protected:
    BalancerOutliers() {
        child("Pod", "shop-web-1-0")["status"]["podIP"] = "10.0.0.1";
        child("Pod", "shop-web-1-1")["status"]["podIP"] = "fd00::2";
        for (const char* name : {"lb-a", "lb-b"}) {
            auto& pod = seen_.children.emplace_back(plan_test::edgePod(name));
            pod["metadata"]["labels"]["scalableapp.dev/tier"] = "loadBalancer";
            pod["status"]["podIP"] = "127.0.0.1";
        }
    }

    base::Json& child(const char* kind, const char* name) {
        return *plan_test::find(seen_, kind, name);
    }

    // The pods that a plan deletes after these two reports.
    std::vector<std::string> deleted(const char* first, const char* second) {
        seen_.answers["loadBalancer/outliers/lb-a"] = {200, first};
        seen_.answers["loadBalancer/outliers/lb-b"] = {200, second};
        last_ = plan::planApp(shop_, seen_);
        for (const auto& [object] : last_.intents) {
            if (base::textAt(object, "/kind") == "PodDisruptionBudget" &&
                base::textAt(object, "/metadata/name") == "shop-lb") {
                child("PodDisruptionBudget", "shop-lb") = object;
            }
        }
        std::vector<std::string> out;
        for (const auto& removal : last_.removals) {
            if (removal.kind == "Pod") {
                out.push_back(removal.name);
            }
        }
        return out;
    }

    std::string warnings() const {
        return base::dumpJson(base::arrayAt(last_.status, "/warnings"));
    }

    void expectHeld() {
        EXPECT_THAT(deleted(kFirstOut, kFirstOut), IsEmpty());
        const auto told = std::ranges::find(last_.annotations, plan::kPodsAnnotation,
                                            &plan::AnnotationPatch::annotation);
        ASSERT_TRUE(told != last_.annotations.end());
        EXPECT_THAT(told->value, HasSubstr(plan::kHoldOutliers));
    }

    api::ScalableApp shop_ = plan_test::app(R"({"image":"shop:1","replicas":3})",
                                            R"({"loadBalancer":{"algorithm":"RoundRobin"}})");
    plan::Observed seen_ = plan_test::seenAfter(shop_);
    plan::Plan last_;
};

TEST_F(BalancerOutliers, AThirdOfTheWebPodsIsReplacedInTenMinutes) {
    EXPECT_THAT(deleted(kFirstOut, kFirstOut), ElementsAre("shop-web-1-0"));
    EXPECT_THAT(warnings(), HasSubstr("shop-web-1-0 fails"));
    EXPECT_THAT(deleted(kFirstOut, kFirstOut), ElementsAre("shop-web-1-0")) << "it is still there";
    seen_.now += 9min;
    EXPECT_THAT(deleted(kSecondOut, kSecondOut), IsEmpty());
    EXPECT_THAT(warnings(), HasSubstr("shop-web-1-0 fails"));
    EXPECT_THAT(warnings(), HasSubstr("shop-web-1-1 responds far more slowly"));
    seen_.now += 1min;
    EXPECT_THAT(deleted(kSecondOut, kSecondOut), ElementsAre("shop-web-1-1"));
}

TEST_F(BalancerOutliers, EveryBalancerWithTrafficHasToAgree) {
    for (const char* other : {kAllWell, "", "reaches some busy\nsuspect 10.0.0.1:8080 slow\n"}) {
        EXPECT_THAT(deleted(kFirstOut, other), IsEmpty()) << other;
        EXPECT_THAT(warnings(), HasSubstr("kubectl -n ns logs shop-web-1-0"));
    }
    EXPECT_THAT(deleted(kFirstOut, "reaches some idle\n"), ElementsAre("shop-web-1-0"));
}

TEST_F(BalancerOutliers, ASuspectIsNamedAndNotReplaced) {
    const char* suspicion = "reaches some busy suspect 10.0.0.1:8080 failing";
    EXPECT_THAT(deleted(suspicion, suspicion), IsEmpty());
    EXPECT_THAT(warnings(), HasSubstr("shop-web-1-0 fails"));
}

TEST_F(BalancerOutliers, TheReportsOfThePreviousReleaseAreRead) {
    const char* previous = "reaches some busy out [fd00::2]:8080 slow proven [fd00::2]:8080 slow ";
    EXPECT_THAT(deleted(previous, kSecondOut), ElementsAre("shop-web-1-1"));
}

TEST_F(BalancerOutliers, ARolloutHoldsIt) {
    child("Deployment", "shop-web")["status"]["updatedReplicas"] = 1;
    expectHeld();
}

TEST_F(BalancerOutliers, ACanaryHoldsIt) {
    auto canary = child("Deployment", "shop-web");
    canary["metadata"]["name"] = "shop-canary";
    canary["metadata"]["labels"]["scalableapp.dev/tier"] = "canary";
    seen_.children.push_back(canary);
    expectHeld();
}

TEST_F(BalancerOutliers, AFullPoolerHoldsIt) {
    seen_.answers["pooler/findings/shop-pooler-a"] = {200, R"({"full":true})"};
    expectHeld();
}

TEST_F(BalancerOutliers, AnImportHoldsItUntilTheCutover) {
    shop_.database.emplace().import.emplace();
    EXPECT_TRUE(plan::holdsOutliers(shop_, seen_));
    shop_.status.database.edit().import.edit().step = api::ImportStep::Done;
    EXPECT_FALSE(plan::holdsOutliers(shop_, seen_));
}

TEST_F(BalancerOutliers, WithAnExternalDatabasePodsAreOnlyNamed) {
    shop_.externalDatabase.emplace();
    seen_ = plan_test::seenAfter(shop_);
    EXPECT_THAT(base::dumpJson(child("Deployment", "shop-lb")), HasSubstr("OUTLIERS report"));
}

TEST_F(BalancerOutliers, ABalancerThatIsCutOffGoesUnlessAllAre) {
    const char* none = "reaches none idle\n";
    EXPECT_THAT(deleted(none, none), IsEmpty());
    EXPECT_THAT(deleted(none, "reaches unknown idle\n"), IsEmpty());
    EXPECT_THAT(deleted(none, kAllWell), ElementsAre("lb-a"));
    EXPECT_THAT(warnings(), HasSubstr("lb-a reaches no web pod"));
    EXPECT_THAT(deleted(kAllWell, none), IsEmpty());
}

TEST_F(BalancerOutliers, OnlyAFindingCausesAReconcile) {
    const auto digest = plan::outlierPolls(shop_, seen_).at(0).digest;
    EXPECT_EQ(digest({200, kAllWell}), digest({200, "reaches unknown idle\n"}));
    EXPECT_NE(digest({200, kAllWell}), digest({200, kFirstOut}));
    const auto without = plan::planApp(shop_, seen_);
    deleted(kAllWell, "reaches some idle\n");
    EXPECT_EQ(last_.status, without.status);
    EXPECT_TRUE(last_.requeueAfter == without.requeueAfter);
}

TEST_F(BalancerOutliers, OneFieldSwitchesItOff) {
    const auto planned = [&] { return base::dumpJson(child("Deployment", "shop-lb")); };
    EXPECT_THAT(planned(), HasSubstr("setenv OUTLIERS"));
    shop_.loadBalancer.outlierDetection = false;
    EXPECT_TRUE(plan::outlierPolls(shop_, seen_).empty());
    seen_ = plan_test::seenAfter(shop_);
    EXPECT_THAT(planned(), testing::Not(HasSubstr("setenv OUTLIERS")));
}

}  // namespace
}  // namespace balancer_outliers_test
