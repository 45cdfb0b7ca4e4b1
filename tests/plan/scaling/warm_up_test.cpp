// Pods that have just started: what the autoscaler and a real HAProxy make of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>

#include "plan/balancing.h"
#include "plan/common/children.h"
#include "plan/objects.h"

namespace warm_up_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using base::Json;
using testing::HasSubstr;
using testing::Not;

api::ScalableApp autoscaled(const std::string& scaling, const std::string& web = "") {
    return app(R"({"image":"shop:1","autoscaling":{"maxReplicas":9)" + scaling + "}" + web + "}");
}

TEST(WarmUp, DelaysScalingUpByCpu) {
    const auto window = [](const std::string& web) {
        auto seen = seenAfter(autoscaled("", web));
        return base::intAt(*find(seen, "HorizontalPodAutoscaler"),
                           "/spec/behavior/scaleUp/stabilizationWindowSeconds");
    };
    EXPECT_EQ(window(""), 0);
    EXPECT_EQ(window(R"(,"warmUpSeconds":40)"), 70);
}

TEST(WarmUp, TheStatusSaysWhenCpuCannotShowTheLoad) {
    const auto warnings = [](const std::string& scaling, std::chrono::seconds started,
                             std::chrono::seconds unready) {
        const auto application = autoscaled(scaling);
        auto seen = seenAfter(application);
        auto pod = plan::childOf(application, "v1", "Pod", "shop-web-1", "web");
        pod["spec"]["containers"][0]["name"] = "web";
        pod["status"]["conditions"][0] = {
            {"type", "Ready"},
            {"status", "False"},
            {"lastTransitionTime", base::formatTime(seen.now - unready)}};
        auto& container = pod["status"]["containerStatuses"][0];
        container["name"] = "web";
        container["state"]["running"]["startedAt"] = base::formatTime(seen.now - started);
        seen.children.insert(seen.children.end(), 2, pod);  // as many as are ready
        return base::arrayAt(plan::planApp(application, seen).status, "/warnings").dump();
    };
    EXPECT_THAT(warnings("", 60s, 5s), HasSubstr("`web.autoscaling.targetConcurrentRequests`"));
    EXPECT_THAT(warnings("", 60s, 61s), Not(HasSubstr("LoadNotMeasured"))) << "it was never ready";
    EXPECT_THAT(warnings("", 301s, 5s), Not(HasSubstr("LoadNotMeasured"))) << "its CPU counts";
    EXPECT_THAT(warnings(R"(,"targetConcurrentRequests":3)", 60s, 5s),
                Not(HasSubstr("LoadNotMeasured")));
}

class WarmUpInHaproxy : public Balancing {
  protected:
    static plan::HaproxyModel warming(int64_t podRoom) {
        auto out = model();
        out.balancers = 1;
        out.warmUp = plan::HaproxyWarmUp{.seconds = 100, .podRoom = podRoom};
        return out;
    }

    // Of the first pod, which the tests declare cold.
    static bool weightBecomes(const Balancer& balancer, int weight) {
        return soon([&] {
            const auto metrics = balancer.admin("/metrics?scope=server").body;
            const auto value = metrics.find("} ", metrics.find("\nhaproxy_server_uweight{"));
            return std::stoi(metrics.substr(value + 2)) == weight;
        });
    }
};

TEST_F(WarmUpInHaproxy, AColdPodGetsVisitorsOnlyWhileTheWarmOneIsFull) {
    // With room for one request, the test's own visitor would fill the warm pod.
    const Balancer balancer(warming(3), {{"web", pods(2)}});
    balancer.tell(line(pod(0), 0s));
    ASSERT_TRUE(weightBecomes(balancer, 1));
    for (int i = 0; i < 30; ++i) {
        balancer.get("/");
    }
    EXPECT_LE(pod(0).hits(), 3);

    pod(1).hold();
    for (int i = 0; i < 4; ++i) {
        begin(balancer);
    }
    ASSERT_TRUE(weightBecomes(balancer, 100));
    pod(1).release();
    ASSERT_TRUE(weightBecomes(balancer, 1));
    balancer.tell(line(pod(0), 100s));
    EXPECT_TRUE(weightBecomes(balancer, 100)) << "it is warm";
}

TEST_F(WarmUpInHaproxy, WithoutAKnownRoomTheLastWarmPodOfARolloutIsNotOverrun) {
    const Balancer balancer(warming(0), {{"web", pods(3)}});
    balancer.tell(line(pod(0), 0s));
    ASSERT_TRUE(weightBecomes(balancer, 1));
    balancer.tell(line(pod(0), 0s) + line(pod(1), 0s));
    EXPECT_TRUE(weightBecomes(balancer, 100));
}

}  // namespace
}  // namespace warm_up_test
