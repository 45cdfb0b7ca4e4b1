// What the web tier does while the application holds every connection slot of the database.
#include <gmock/gmock.h>

#include <chrono>

#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/database/members.h"
#include "plan/loadbalancer/outliers.h"
#include "plan/pod/web_pods.h"
#include "plan/web/hold.h"

namespace database_test {
namespace {

plan::Observed withLogin(const api::ScalableApp& shop, const std::string& login) {
    return running(shop, {{"leader", {.tags = R"({"login": ")" + login + "\"}"}}});
}

TEST(FullSlots, HoldScalingByRequestsUnlessAPoolerStandsBetween) {
    const auto direct = app(R"({"replicas": 0})");
    const auto pooled = app(R"({"replicas": 0, "pooler": {}})");
    EXPECT_EQ(plan::scalingHold(direct, withLogin(direct, "TooManyConnections"), 2).value().reason,
              "TooManyConnections");
    EXPECT_FALSE(plan::scalingHold(direct, withLogin(direct, "Works"), 2));
    EXPECT_FALSE(plan::scalingHold(pooled, withLogin(pooled, "TooManyConnections"), 2));
}

TEST(FullSlots, AreAWarningAndHoldOutlierDetectionWhileAWebPodIsUnready) {
    const auto shop = app(R"({"replicas": 0})");
    auto seen = withLogin(shop, "TooManyConnections");
    std::erase_if(seen.children, [](const base::Json& child) {
        return base::viewAt(child, "/kind") == "Deployment";
    });
    const auto planned = plan::planApp(shop, seen);
    EXPECT_THAT(conditionOf(planned, "Ready", "message"), testing::StartsWith("web: "));
    EXPECT_THAT(base::dumpJson(planned.status.at("warnings")),
                testing::AllOf(testing::HasSubstr("TooManyConnections"),
                               testing::HasSubstr("add `database.pooler`")));
    EXPECT_TRUE(plan::troubledDependency(shop, seen));
    EXPECT_FALSE(plan::troubledDependency(shop, withLogin(shop, "Works")));
    EXPECT_TRUE(plan::holdsOutliers(shop, seen));
    EXPECT_FALSE(plan::holdsOutliers(shop, withLogin(shop, "Works")));
}

class RolloutToAPooler : public testing::Test {
  protected:
    struct Pods {
        int64_t wanted = 0;
        int readyAndDirect = 0;
        int readyAndPooled = 0;
        int64_t removedFromSpec = 0;
    };

    int64_t mostUnavailable(const Pods& pods, std::chrono::seconds after = {},
                            const std::string& login = "TooManyConnections") {
        const auto planned = planWith(pods, after, login);
        return base::intAt(*find(planned, "Deployment", "shop-web"),
                           "/spec/strategy/rollingUpdate/maxUnavailable")
            .value();
    }

    int64_t autoscalersMinimum(const Pods& pods, const std::string& login) {
        auto& scaling = pooled_.web.autoscaling.emplace();
        scaling.minReplicas = 2;
        scaling.maxReplicas = 20;
        const auto planned = planWith(pods, {}, login);
        return base::intAt(*find(planned, "HorizontalPodAutoscaler", "shop-web"),
                           "/spec/minReplicas")
            .value();
    }

  private:
    // Keeps the Deployment's annotations from one call to the next, as the cluster would.
    plan::Plan planWith(const Pods& pods, std::chrono::seconds after, const std::string& login) {
        auto seen = withLogin(pooled_, login);
        seen.now += after;
        std::erase_if(seen.children, [](const base::Json& child) {
            return base::viewAt(child, "/kind") == "Pod" && plan::tierOf(child) == "web";
        });
        auto& web = *find(seen, "Deployment", "shop-web");
        web["spec"]["replicas"] = pods.wanted;
        web["metadata"]["annotations"] = annotations_;
        addReadyPods(direct_, pods.readyAndDirect, seen);
        addReadyPods(pooled_, pods.readyAndPooled, seen);
        auto shop = pooled_;
        shop.web.replicas = pods.wanted - pods.removedFromSpec;
        auto planned = plan::planApp(shop, seen);
        const auto& deployment = *find(planned, "Deployment", "shop-web");
        annotations_ = deployment.at("metadata").value("annotations", base::Json::object());
        return planned;
    }

    static void addReadyPods(const api::ScalableApp& shop, int count, plan::Observed& seen) {
        for (int i = 0; i < count; ++i) {
            auto pod = plan::childOf(shop, "v1", "Pod",
                                     "shop-web-" + std::to_string(seen.children.size()), "web");
            pod["spec"] = plan::webTemplate(shop, "").value().at("spec");
            pod["status"] = {{"phase", "Running"}, {"podIP", "10.0.0.1"}};
            pod["status"]["conditions"][0] = {{"type", "Ready"}, {"status", "True"}};
            seen.children.push_back(std::move(pod));
        }
    }

    api::ScalableApp direct_ = app(R"({"replicas": 0})");
    api::ScalableApp pooled_ = app(R"({"replicas": 0, "pooler": {}})");
    base::Json annotations_ = base::Json::object();
};

TEST_F(RolloutToAPooler, OneReadyPodGoesFirstHoweverManyAreUnready) {
    EXPECT_EQ(mostUnavailable({.wanted = 3, .readyAndDirect = 3}), 1);
    EXPECT_EQ(mostUnavailable({.wanted = 4, .readyAndDirect = 3}), 2);
    EXPECT_EQ(mostUnavailable({.wanted = 10, .readyAndDirect = 3}), 8);
    EXPECT_EQ(mostUnavailable({.wanted = 10, .readyAndDirect = 2}), 8) << "no second one follows";
}

TEST_F(RolloutToAPooler, ALowerCountTakesNoneOfThoseThatStay) {
    EXPECT_EQ(mostUnavailable({.wanted = 10, .readyAndDirect = 3, .removedFromSpec = 7}), 1);
}

TEST_F(RolloutToAPooler, TheAutoscalerKeepsItsCountMeanwhile) {
    EXPECT_EQ(autoscalersMinimum({.wanted = 10, .readyAndDirect = 3}, "Works"), 2);
    EXPECT_EQ(autoscalersMinimum({.wanted = 10, .readyAndDirect = 3}, "TooManyConnections"), 10);
}

TEST_F(RolloutToAPooler, AnotherGoesEveryHalfMinuteUntilHalfAreLeft) {
    using namespace std::chrono_literals;
    EXPECT_EQ(mostUnavailable({.wanted = 6, .readyAndDirect = 6}), 1);
    EXPECT_EQ(mostUnavailable({.wanted = 6, .readyAndDirect = 5}, 20s), 1);
    EXPECT_EQ(mostUnavailable({.wanted = 6, .readyAndDirect = 5}, 31s), 2);
    EXPECT_EQ(mostUnavailable({.wanted = 6, .readyAndDirect = 4}, 40s, "Works"), 0);
    EXPECT_EQ(mostUnavailable({.wanted = 6, .readyAndDirect = 3}, 1h), 3);
}

TEST_F(RolloutToAPooler, NoPodGoesFirstWithoutNeed) {
    EXPECT_EQ(mostUnavailable({.wanted = 4, .readyAndDirect = 4}, {}, "Works"), 0);
    EXPECT_EQ(mostUnavailable({.wanted = 4, .readyAndDirect = 3, .readyAndPooled = 1}), 0);
    EXPECT_EQ(mostUnavailable({.wanted = 4, .readyAndPooled = 4}), 0) << "a later rollout";
    EXPECT_EQ(mostUnavailable({.wanted = 2, .readyAndDirect = 1}), 0) << "the only pod stays";
}

}  // namespace
}  // namespace database_test
