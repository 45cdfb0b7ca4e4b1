// The operator takes the pods of a lost zone out of their Services before Kubernetes does, and only
// those. On a cluster with --kubernetes-defaults the first test prints the figure of docs/figures.md.
#include <algorithm>
#include <iostream>

#include "e2e/support/visitors.h"

namespace {

using namespace e2e;

class LostZone : public VisitedTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "needs the local cluster";
        }
        VisitedTest::SetUp();
    }

    void TearDown() override {
        if (havePower()) {
            power({"partition", "heal"});
        }
        VisitedTest::TearDown();
    }

    void start(const std::string& more = "") {
        apply(appYaml("shop", "replicas: 3") +
              "  zones: [{name: z1}, {name: z2}, {name: z3}]\n"
              "  loadBalancer: {algorithm: RoundRobin, replicas: 2}\n" +
              more);
        ASSERT_TRUE(becomesReady("shop", 180s));
        const auto holder = cluster({"-n", kSystemNamespace, "get", "lease", "scalableapp-operator",
                                     "-o", "jsonpath={.spec.holderIdentity}"})
                                .out;
        operatorZone_ =
            zoneOf(cluster({"-n", kSystemNamespace, "get", "pod",
                            holder.substr(0, holder.find('_')), "-o", "jsonpath={.spec.nodeName}"})
                       .out);
        ASSERT_FALSE(operatorZone_.empty()) << holder;
        for (const auto& pod : readyPods("shop", "loadBalancer")) {
            const auto zone = zoneOf(base::textAt(pod, "/spec/nodeName"));
            if (zone != operatorZone_) {
                otherZone_ = zone;
                balancer_ = base::textAt(pod, "/metadata/name");
            }
        }
        ASSERT_FALSE(balancer_.empty());
    }

    std::string zoneOf(const std::string& node) const {
        return field("node", node, "/metadata/labels/topology.kubernetes.io~1zone");
    }

    size_t markedPods() const {
        return std::ranges::count_if(list("pods"), [](const base::Json& pod) {
            return base::dumpJson(pod.at("status")).find("NodeUnreachable") != std::string::npos;
        });
    }

    void loseZone() {
        sendVisitors({.requestsPerSecond = 50,
                      .where = "{topology.kubernetes.io/zone: " + operatorZone_ + "}"});
        const auto before = tally();
        ASSERT_TRUE(power({"zone", "off", otherZone_}).ok());
        EXPECT_TRUE(eventually(30s, "the operator has marked the zone's pods",
                               [&] { return markedPods() >= 2; }));
        EXPECT_TRUE(eventually(120s, "ten seconds without a failure", [&] {
            const auto now = tally();
            return now.lastSecond > std::max(before.lastSecond + 5, now.lastFailure) + 10;
        }));
        const auto after = tally();
        std::cout << "zone without power: " << (after.sent - before.sent) - (after.ok - before.ok)
                  << " requests of 50 a second failed, the last one after "
                  << std::max<int64_t>(0, after.lastFailure - before.lastSecond) << " s\n";
        ASSERT_TRUE(power({"zone", "on", otherZone_}).ok());
        EXPECT_TRUE(becomesReady("shop", 240s));
    }

    std::string operatorZone_;
    std::string otherZone_;  // has a load balancer
    std::string balancer_;
};

TEST_F(LostZone, ItsPodsLeaveTheServiceAndReturn) {
    ASSERT_NO_FATAL_FAILURE(start());
    loseZone();
}

TEST_F(LostZone, BehindEdgesToo) {
    ASSERT_NO_FATAL_FAILURE(start("  cdn: {paths: [{match: /static/*, ttlSeconds: 60}]}\n"));
    loseZone();
}

TEST_F(LostZone, AnOperatorThatIsCutOffRemovesNothing) {
    ASSERT_NO_FATAL_FAILURE(start());
    ASSERT_TRUE(power({"partition", operatorZone_, otherZone_}).ok());
    EXPECT_TRUE(throughout(20s, "every pod stays ready", [&] {
        return markedPods() == 0 && readyPods("shop", "loadBalancer").size() == 2;
    }));
}

}  // namespace
