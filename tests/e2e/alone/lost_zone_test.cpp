// The operator takes the pods of a lost zone out of their Services before Kubernetes does, and only
// those. On a cluster with --kubernetes-defaults the tests print the figures of docs/figures.md.
#include <algorithm>
#include <iostream>
#include <sstream>

#include "base/clock.h"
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

    void start(const std::string& more = "", int balancers = 2) {
        apply(appYaml("shop", "replicas: 3") +
              "  zones: [{name: z1}, {name: z2}, {name: z3}]\n"
              "  loadBalancer: {algorithm: RoundRobin, replicas: " +
              std::to_string(balancers) + "}\n" + more);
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
            balancerBesideOperator_ = balancerBesideOperator_ || zone == operatorZone_;
            otherZone_ = zone == operatorZone_ ? otherZone_ : zone;
        }
        ASSERT_FALSE(otherZone_.empty());
    }

    std::string zoneOf(const std::string& node) const {
        return field("node", node, "/metadata/labels/topology.kubernetes.io~1zone");
    }

    size_t markedPods() const {
        return std::ranges::count_if(list("pods"), [](const base::Json& pod) {
            return base::dumpJson(pod.at("status")).find("NodeUnreachable") != std::string::npos;
        });
    }

    bool hasDnsReplica(const std::string& zone) const {
        std::istringstream nodes(cluster({"-n", "kube-system", "get", "pods", "-l",
                                          "k8s-app=kube-dns", "-o", "jsonpath={..spec.nodeName}"})
                                     .out);
        for (std::string node; nodes >> node;) {
            if (zoneOf(node) == zone) {
                return true;
            }
        }
        return false;
    }

    // The visitors' pod runs on this machine, so its clock is the test's.
    void printFailuresSince(base::WallTime since, const std::string& what) const {
        base::WallTime started;
        int64_t failed = 0;
        std::chrono::milliseconds last{0};
        std::ostringstream bySecond;
        std::istringstream lines(kubectl({"logs", "visitors"}).out);
        for (std::string text; std::getline(lines, text);) {
            const auto parsed = base::parseJson(text);
            const auto line = parsed ? *parsed : base::Json::object();
            if (line.contains("startedAt")) {
                ASSERT_TRUE(base::parseTime(base::textAt(line, "/startedAt"), started));
            }
            const auto lastError = base::intAt(line, "/lastErrorMs");
            const auto at = started + std::chrono::milliseconds(lastError.value_or(0));
            if (lastError && at >= since) {
                last = std::chrono::duration_cast<std::chrono::milliseconds>(at - since);
                failed += line.value("sent", 0) - line.value("ok", 0);
                bySecond << "  " << last.count() << " ms: " << base::dumpJson(line.at("errors"))
                         << ", the probe was " << line.value("lateMs", 0) << " ms late\n";
            }
        }
        std::cout << what << ": " << failed
                  << " requests of 50 a second failed, the last one after "
                  << static_cast<double>(last.count() / 100) / 10 << " s\n"
                  << bySecond.str();
    }

    void awaitQuiet() const {
        const auto from = tally().lastSecond;
        EXPECT_TRUE(eventually(120s, "ten seconds without a failure", [&] {
            const auto now = tally();
            return now.lastSecond > std::max(from, now.lastFailure) + 10;
        }));
    }

    void loseZone(const std::string& lost, const std::string& visitorsIn) {
        sendVisitors({.requestsPerSecond = 50,
                      .where = "{topology.kubernetes.io/zone: " + visitorsIn + "}"});
        std::cout << "the lost zone has " << (hasDnsReplica(lost) ? "a" : "no") << " DNS replica\n";
        const auto off = std::chrono::system_clock::now();
        ASSERT_TRUE(power({"zone", "off", lost}).ok());
        EXPECT_TRUE(eventually(30s, "the operator has marked the zone's pods",
                               [&] { return markedPods() >= 2; }));
        awaitQuiet();
        printFailuresSince(off, "zone without power");
        const auto on = std::chrono::system_clock::now();
        ASSERT_TRUE(power({"zone", "on", lost}).ok());
        EXPECT_TRUE(becomesReady("shop", 240s));
        awaitQuiet();
        printFailuresSince(on, "zone back");
    }

    std::string operatorZone_;  // of the leader
    std::string otherZone_;     // has a load balancer
    bool balancerBesideOperator_ = false;
};

TEST_F(LostZone, ItsPodsLeaveTheServiceAndReturn) {
    ASSERT_NO_FATAL_FAILURE(start());
    loseZone(otherZone_, operatorZone_);
}

TEST_F(LostZone, BehindEdgesToo) {
    ASSERT_NO_FATAL_FAILURE(start("  cdn: {paths: [{match: /static/*, ttlSeconds: 60}]}\n"));
    loseZone(otherZone_, operatorZone_);
}

// Three load balancers, so that the leader's zone has one wherever the leader runs.
TEST_F(LostZone, WithTheOperatorsLeader) {
    ASSERT_NO_FATAL_FAILURE(start("", 3));
    ASSERT_TRUE(balancerBesideOperator_);
    loseZone(operatorZone_, otherZone_);
    const auto logs = cluster({"-n", kSystemNamespace, "logs", "--tail=-1", "-l",
                               "app.kubernetes.io/component=operator"})
                          .out;
    std::istringstream lines(logs);
    bool marked = false;
    for (std::string line; std::getline(lines, line);) {
        marked = marked || (line.find("in the leader's absence") != std::string::npos &&
                            line.find(ns() + "/") != std::string::npos);
    }
    EXPECT_TRUE(marked) << "the standby has marked no pod before it led";
}

TEST_F(LostZone, AnOperatorThatIsCutOffRemovesNothing) {
    ASSERT_NO_FATAL_FAILURE(start());
    ASSERT_TRUE(power({"partition", operatorZone_, otherZone_}).ok());
    EXPECT_TRUE(throughout(20s, "every pod stays ready", [&] {
        return markedPods() == 0 && readyPods("shop", "loadBalancer").size() == 2;
    }));
}

}  // namespace
