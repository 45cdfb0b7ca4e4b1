// Releases that are tested on a quarter of 20 requests a second.
#include <gmock/gmock.h>

#include <iostream>
#include <set>

#include "e2e/support/visitors.h"

namespace canary_test {
namespace {

using namespace e2e;
using testing::AllOf;
using testing::HasSubstr;

class Canary : public VisitedTest {
  protected:
    static std::string shopYaml() {
        return appYaml("shop", "replicas: 2, drainSeconds: 3, canary: {seconds: 30}");
    }

    void visit(const std::string& path = "/") {
        sendVisitors({.path = path, .requestsPerSecond = 20, .timeoutMilliseconds = 5000});
    }

    // In `spec.env`, so that it is a release for the workers too.
    void release(const std::string& variable, const std::string& value) const {
        change(R"({"spec":{"env":[{"name":")" + variable + R"(","value":")" + value + R"("}]}})");
    }

    std::string said(const std::string& name) const {
        return field("scalableapp", "shop", "/status/canary/" + name);
    }

    testing::AssertionResult reaches(const std::string& step) const {
        return eventually(180s, "the step " + step, [&] { return said("step") == step; })
               << field("scalableapp", "shop", "/status/canary");
    }

    std::set<std::string> podNames(const std::vector<std::string>& tiers) const {
        std::set<std::string> out;
        for (const auto& tier : tiers) {
            for (const auto& pod : readyPods("shop", tier)) {
                out.insert(base::textAt(pod, "/metadata/name"));
            }
        }
        return out;
    }

    // Since `before`, and including the next five seconds.
    int64_t failedRequests(const std::string& what, const Tally& before = {}) const {
        const auto until = tally().sent + 100;
        EXPECT_TRUE(eventually(60s, "more visitors", [&] { return tally().sent > until; }));
        const auto all = tally();
        const auto failed = all.sent - all.ok - (before.sent - before.ok);
        std::cout << what << ": " << all.sent - before.sent << " requests, " << failed
                  << " failed; " << said("message")
                  << "; all errors so far: " << base::dumpJson(base::Json(all.errors)) << "\n";
        return failed;
    }

    static void killOperator() {
        const auto killed = cluster({"delete", "pods", "-n", kSystemNamespace, "-l",
                                     "app.kubernetes.io/component=operator"});
        ASSERT_TRUE(killed.ok()) << killed.err;
    }
};

TEST_F(Canary, ABrokenReleaseIsWithdrawnAndAGoodOneIsPromoted) {
    apply(shopYaml() + R"(  runAsUser: 1000
  workers:
    - {name: idle, image: "tools:1", health: {minReadySeconds: 0},
       command: [sh, -c, 'trap exit TERM; while sleep 1; do :; done']}
)");
    ASSERT_TRUE(becomesReady("shop"));
    const auto old = podNames({"web", "workers"});
    const auto balancers = podNames({"loadBalancer"});
    ASSERT_EQ(old.size(), 3U);
    visit();

    const auto beforeBroken = tally();
    release("ERROR_PERCENT", "100");
    ASSERT_TRUE(reaches("Withdrawn"));
    EXPECT_THAT(failedRequests("a broken release", beforeBroken),
                AllOf(testing::Ge(8), testing::Le(60)));
    EXPECT_EQ(said("reason"), "VisitorsFailed");
    EXPECT_EQ(base::textAt(condition("shop", "Ready"), "/reason"), "ReleaseWithdrawn");
    EXPECT_THAT(
        plugin({"status", "shop"}).out,
        AllOf(HasSubstr("visitors of the new release failed"), HasSubstr("release rollback")));
    EXPECT_THAT(plugin({"release", "status", "shop"}).out, HasSubstr("release retry shop"));
    EXPECT_EQ(podNames({"web", "workers", "canary"}), old);

    const auto beforeGood = tally();
    release("APP_VERSION", "good");
    ASSERT_TRUE(reaches("Testing"));
    EXPECT_EQ(podNames({"web", "workers"}), old);
    ASSERT_TRUE(reaches("Promoted"));
    ASSERT_TRUE(becomesReady("shop"));
    EXPECT_TRUE(
        eventually(30s, "the canary goes", [&] { return gone("deployment", "shop-canary"); }));
    EXPECT_EQ(failedRequests("a good release", beforeGood), 0);
    EXPECT_EQ(said("reason"), "Passed");
    for (const auto& pod : podNames({"web", "workers"})) {
        EXPECT_FALSE(old.contains(pod)) << pod;
    }
    EXPECT_EQ(podNames({"loadBalancer"}), balancers);
}

TEST_F(Canary, AGoodReleaseOutlastsTheLossOfThePrimary) {
    apply(shopYaml() + "  database: {replicas: 1}\n");
    ASSERT_TRUE(becomesReady("shop", 300s));
    visit("/views");  // each asks the primary
    const auto primary = field("scalableapp", "shop", "/status/database/primary");
    const auto before = tally();
    release("APP_VERSION", "good");
    ASSERT_TRUE(reaches("Testing"));
    ASSERT_TRUE(kubectl({"delete", "pod", primary, "--grace-period=0", "--force"}).ok());
    ASSERT_TRUE(eventually(180s, "a decision", [&] { return !said("reason").empty(); }));
    failedRequests("a good release and a killed primary", before);
    EXPECT_EQ(said("reason"), "Passed") << said("message");
    EXPECT_NE(said("old/failed"), "0") << "the failover has to hit visitors during the test";
    EXPECT_TRUE(reaches("Promoted"));
}

TEST_F(Canary, AnIdleApplicationIsPromotedOnLittleEvidence) {
    apply(shopYaml());
    ASSERT_TRUE(becomesReady("shop"));
    release("APP_VERSION", "good");
    ASSERT_TRUE(reaches("Promoted"));
    std::cout << "an idle application: 0 requests; " << said("message") << "\n";
    EXPECT_EQ(said("reason"), "PromotedOnLittleEvidence");
    EXPECT_THAT(said("message"), HasSubstr("0 of 0 visitors"));
    EXPECT_TRUE(becomesReady("shop"));
}

TEST_F(Canary, RequestsAndAWithdrawalOutlastTheOperator) {
    apply(
        appYaml("shop", "replicas: 2, drainSeconds: 3, canary: {seconds: 30, promotion: Manual}"));
    ASSERT_TRUE(becomesReady("shop"));
    visit();
    const auto before = tally();
    release("APP_VERSION", "good");
    killOperator();
    ASSERT_TRUE(reaches("Testing"));
    killOperator();
    ASSERT_TRUE(plugin({"release", "abort", "shop"}).ok());
    ASSERT_TRUE(reaches("Withdrawn"));

    killOperator();
    const auto emptied = kubectl({"patch", "scalableapp", "shop", "--subresource=status",
                                  "--type=merge", "-p", R"({"status":{"canary":null}})"});
    ASSERT_TRUE(emptied.ok()) << emptied.err;
    change(R"({"spec":{"web":{"replicas":3}}})");
    EXPECT_TRUE(eventually(90s, "three old pods", [&] { return readyPods("shop").size() == 3; }));
    EXPECT_EQ(said("step"), "Withdrawn");
    EXPECT_THAT(field("deployment", "shop-web", "/spec/template"), testing::Not(HasSubstr("good")));

    ASSERT_TRUE(plugin({"release", "retry", "shop"}).ok());
    ASSERT_TRUE(reaches("Testing"));
    ASSERT_TRUE(plugin({"release", "promote", "shop"}).ok());
    killOperator();
    ASSERT_TRUE(reaches("Promoted"));
    EXPECT_TRUE(becomesReady("shop"));
    EXPECT_EQ(failedRequests("requests and four operator restarts", before), 0);
}

}  // namespace
}  // namespace canary_test
