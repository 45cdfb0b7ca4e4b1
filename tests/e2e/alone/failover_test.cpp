// The operator itself may die, the API server may go away, a zone may lose power: the application
// goes on and the operator picks up where it was.
#include <map>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

class Failover : public ClusterTest {
  protected:
    static std::string lastOf(const std::string& log) {
        return log.substr(log.size() - std::min<size_t>(log.size(), 2000));
    }
    static std::string holder() {
        auto lease = cluster({"-n", kSystemNamespace, "get", "lease", "scalableapp-operator", "-o",
                              "jsonpath={.spec.holderIdentity}"});
        return lease.out;
    }
    std::string zoneOf(const std::string& node) const {
        return field("node", node, "/metadata/labels/topology.kubernetes.io~1zone");
    }
    static std::string leadersNode() {
        const std::string leader = holder();
        return cluster({"-n", kSystemNamespace, "get", "pod", leader.substr(0, leader.find('_')),
                        "-o", "jsonpath={.spec.nodeName}"})
            .out;
    }
    static std::vector<std::string> operatorPods() {
        auto pods = cluster({"-n", kSystemNamespace, "get", "pods", "-l",
                             "app.kubernetes.io/component=operator", "-o",
                             "jsonpath={range .items[*]}{.metadata.name}{\"\\n\"}{end}"});
        std::istringstream in(pods.out);
        std::vector<std::string> out;
        for (std::string line; std::getline(in, line);) {
            out.push_back(line);
        }
        return out;
    }
    static bool noServiceIsBeingDeleted() {
        std::istringstream in(
            cluster({"get", "namespaces", "--field-selector=status.phase=Terminating", "-o",
                     "jsonpath={.items[*].metadata.name}"})
                .out);
        for (std::string name; in >> name;) {
            if (!cluster({"-n", name, "get", "services", "-o", "name"}).out.empty()) {
                return false;
            }
        }
        return true;
    }
    static std::map<std::string, int> restartsByPod() {
        std::istringstream in(cluster({"-n", kSystemNamespace, "get", "pods", "-o",
                                       "jsonpath={range .items[*]}{.metadata.name} "
                                       "{.status.containerStatuses[0].restartCount} {end}"})
                                  .out);
        std::map<std::string, int> restarts;
        for (std::string pod; in >> pod;) {
            in >> restarts[pod];
        }
        return restarts;
    }
};

TEST_F(Failover, AnotherOperatorTakesOver) {
    ASSERT_TRUE(eventually(60s, "a leader", [] { return !holder().empty(); }));
    ASSERT_GE(operatorPods().size(), 2U);
    std::string first = holder();
    auto killed = cluster({"-n", kSystemNamespace, "delete", "pod",
                           first.substr(0, first.find('_')), "--wait=false"});
    ASSERT_TRUE(killed.ok()) << killed.err;
    EXPECT_TRUE(eventually(60s, "another holder", [&] {
        auto now = holder();
        return !now.empty() && now != first;
    }));
    apply(appYaml("shop", "replicas: 2"));
    EXPECT_TRUE(becomesReady("shop"));
}

TEST_F(Failover, AnApiServerOutageIsSurvived) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the local cluster";
    }
    apply(appYaml("shop", "replicas: 2"));
    ASSERT_TRUE(becomesReady("shop"));
    // An API server that crashed while it deleted a Service can fail its first check of the cluster
    // IPs. It then exits after a minute, and nothing here starts it again.
    ASSERT_TRUE(
        eventually(120s, "the Services of earlier tests are deleted", noServiceIsBeingDeleted));
    const auto before = restartsByPod();
    ASSERT_TRUE(power({"component", "crash", "kube-apiserver"}).ok());
    ASSERT_TRUE(power({"component", "restart", "kube-apiserver"}).ok());
    ASSERT_TRUE(eventually(60s, "the API server answers",
                           [] {
                               return cluster({"get", "--raw", "/readyz"}).ok();
                           }))
        << cluster({"get", "--raw", "/readyz"}).err << power({"status"}).out
        << lastOf(power({"logs", "kube-apiserver"}).out);
    ASSERT_TRUE(kubectl({"delete", "service", "shop"}).ok());
    EXPECT_TRUE(
        eventually(60s, "the operator repairs again", [&] { return exists("service", "shop"); }));
    EXPECT_EQ(restartsByPod(), before) << "losing the Lease restarts no container";
}

TEST_F(Failover, AZoneWithoutPowerIsSurvived) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the local cluster";
    }
    apply(appYaml("shop", "replicas: 3"));
    ASSERT_TRUE(becomesReady("shop"));
    // The leader has to survive. Otherwise the pod can be replaced before anybody writes a status.
    const std::string leader = leadersNode();
    ASSERT_FALSE(leader.empty());
    const std::string zone = zoneOf(leader) == "z2" ? "z3" : "z2";
    ASSERT_TRUE(power({"zone", "off", zone}).ok());
    EXPECT_TRUE(eventually(60s, "the status reports the missing web pod", [&] {
        return conditionIs("shop", "Ready", "False") &&
               field("scalableapp", "shop", "/status/rootCause/tier") == "web";
    }));
    EXPECT_TRUE(eventually(120s, "three ready pods outside the zone", [&] {
        size_t outside = 0;
        for (const auto& pod : readyPods("shop")) {
            if (zoneOf(base::stringAt(pod, "/spec/nodeName").value_or("")) != zone) {
                ++outside;
            }
        }
        return outside == 3;
    }));
    ASSERT_TRUE(power({"zone", "on", zone}).ok());
    EXPECT_TRUE(eventually(60s, "all nodes are Ready", [] {
        auto nodes = cluster({"get", "nodes", "--no-headers"});
        return nodes.ok() && nodes.out.find("NotReady") == std::string::npos;
    }));
    EXPECT_TRUE(becomesReady("shop"));
}

}  // namespace
