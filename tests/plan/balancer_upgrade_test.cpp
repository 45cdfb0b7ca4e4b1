// Running balancers keep their configuration across an operator upgrade.
#include <gmock/gmock.h>

#include "plan/loadbalancer/kept_config.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/objects.h"
#include "plan/stateful/kept_template.h"

namespace balancer_upgrade_test {
namespace {

class BalancerUpgrade : public testing::Test {
  protected:
    BalancerUpgrade() {
        running()["metadata"]["annotations"].erase("scalableapp.dev/rendering");
        addToConfig("# of an earlier operator\n");
        running()["spec"]["template"]["metadata"]["annotations"]["scalableapp.dev/web-pods.lua"] =
            "--";
        auto& ready = shop_.conditions.emplace_back();
        ready.type = "LoadBalancerReady";
        ready.status = api::kTrue;
        ready.observedGeneration = shop_.generation;
    }

    base::Json& running() { return *plan_test::find(seen_, "Deployment", "shop-lb"); }

    void addToConfig(const std::string& line) {
        running()["spec"]["template"]["metadata"]["annotations"][plan::kBalancerConfigAnnotation]
            .get_ref<std::string&>() += line;
    }

    // Applies a plan, and returns whether that replaces the pods.
    bool rolls() {
        const auto before = running()["spec"]["template"];
        auto planned = plan::planApp(shop_, seen_);
        for (auto& [object] : planned.intents) {
            if (object["kind"] == "Deployment" && object["metadata"]["name"] == "shop-lb") {
                running()["metadata"]["annotations"] = object["metadata"]["annotations"];
                running()["spec"]["template"] = object["spec"]["template"];
            }
        }
        return !base::sameJson(before, running()["spec"]["template"]);
    }

    bool warns() const {
        return base::dumpJson(plan::planApp(shop_, seen_).status).find("BalancerConfigOutdated") !=
               std::string::npos;
    }

    api::ScalableApp shop_ = plan_test::app(R"({"image":"shop:1","replicas":2,"canary":{}})");
    plan::Observed seen_ = plan_test::seenAfter(shop_);
};

TEST_F(BalancerUpgrade, PodsStayUntilTheSpecChangesThem) {
    EXPECT_FALSE(rolls());
    EXPECT_TRUE(plan::balancerCurrent(shop_, seen_));
    EXPECT_TRUE(warns());
    ++shop_.generation;
    shop_.conditions.clear();
    EXPECT_FALSE(rolls());
    shop_.loadBalancer.algorithm = api::Algorithm::LeastConnections;
    EXPECT_TRUE(rolls());
    EXPECT_FALSE(warns());
    EXPECT_FALSE(rolls());
}

TEST_F(BalancerUpgrade, ASpecChangeDuringTheUpgradeIsNotLost) {
    ++shop_.generation;
    EXPECT_TRUE(rolls());
}

TEST_F(BalancerUpgrade, AZoneThatLeftDuringTheUpgradeIsNotKept) {
    addToConfig("    server-template zone-z1- 1-8 _http._tcp.shop-web-z1\n");
    EXPECT_TRUE(rolls());
}

TEST_F(BalancerUpgrade, ANewDefaultImageGetsTheNewConfiguration) {
    shop_.loadBalancer.image = "haproxy:4";
    EXPECT_TRUE(rolls());
    EXPECT_FALSE(warns());
}

TEST_F(BalancerUpgrade, TheWarningsCommandUpdatesThem) {
    EXPECT_FALSE(rolls());
    running()["metadata"]["annotations"][plan::kRestartRequested] = "true";
    EXPECT_TRUE(rolls());
}

TEST_F(BalancerUpgrade, ACanaryTestUpdatesThemAndAWithdrawnOneDoesNot) {
    auto& canary = seen_.children.emplace_back(*plan_test::find(seen_, "Deployment", "shop-web"));
    canary["metadata"]["name"] = "shop-canary";
    canary["metadata"]["labels"]["scalableapp.dev/tier"] = "canary";
    canary["spec"]["replicas"] = 0;
    EXPECT_FALSE(rolls());
    canary["spec"]["replicas"] = 1;
    EXPECT_TRUE(rolls());
}

}  // namespace
}  // namespace balancer_upgrade_test
