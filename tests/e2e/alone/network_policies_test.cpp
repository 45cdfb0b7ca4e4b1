// On a network that enforces NetworkPolicies, as Calico and Cilium do: what the product closes stays
// open for those who need it, and is closed to everybody else.
#include <future>
#include <set>
#include <sstream>
#include <thread>

#include "e2e/support/browser.h"
#include "e2e/support/faults.h"

namespace {

using namespace e2e;

class NetworkPolicies : public FaultTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "switches enforcement on: on the local cluster only";
        }
        ClusterTest::SetUp();
        elsewhere_ = ns() + "-elsewhere";
        ASSERT_TRUE(cluster({"create", "namespace", elsewhere_}).ok());
        auto enforced = power({"network-policies", "on"});
        ASSERT_TRUE(enforced.ok()) << enforced.err;
        base::Json scraper{
            {"namespaceSelector", {{"matchLabels", {{"kubernetes.io/metadata.name", ns()}}}}},
            {"podSelector", {{"matchLabels", {{"app", "prometheus"}}}}}};
        base::Json closed{
            {"enabled", true}, {"applications", true}, {"from", base::Json::array({scraper})}};
        changeChartValues({"--set", "chaos.networkPolicies=true", "--set-json",
                           "networkPolicy=" + base::dumpJson(closed)});
    }
    void TearDown() override {
        if (!elsewhere_.empty()) {
            EXPECT_TRUE(power({"network-policies", "off"}).ok());
            cluster({"delete", "namespace", elsewhere_, "--wait=false"});
        }
        FaultTest::TearDown();
    }

    const std::string& elsewhere() const { return elsewhere_; }

    // A pod that does nothing until it is told to.
    struct Guest {
        std::string namespace_;
        std::string name;
    };
    static Guest guest(const std::string& namespace_, const std::string& name,
                       const std::string& labels = "{}") {
        auto made = cluster(
            {"-n", namespace_, "apply", "-f", "-"},
            "apiVersion: v1\nkind: Pod\nmetadata: {name: " + name + ", labels: " + labels +
                "}\nspec:\n  terminationGracePeriodSeconds: 1\n"
                "  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: "
                "RuntimeDefault}}\n"
                "  containers:\n  - name: tools\n    image: tools:1\n    command: [sleep, "
                "infinity]\n    securityContext: {allowPrivilegeEscalation: false, capabilities: "
                "{drop: [ALL]}}\n");
        EXPECT_TRUE(made.ok()) << made.err;
        auto ready = cluster(
            {"-n", namespace_, "wait", "pod/" + name, "--for=condition=Ready", "--timeout=60s"}, "",
            75s);
        EXPECT_TRUE(ready.ok()) << ready.err;
        return {namespace_, name};
    }
    static std::string get(const Guest& from, const std::string& url) {
        return cluster(
                   {"-n", from.namespace_, "exec", from.name, "--", "curl", "-sf", "-m", "5", url})
            .out;
    }
    static bool connects(const Guest& from, const std::string& address, int port) {
        return cluster({"-n", from.namespace_, "exec", from.name, "--", "timeout", "2", "bash",
                        "-c", "exec 3<>/dev/tcp/" + address + "/" + std::to_string(port)})
            .ok();
    }
    // The reconcile counters of all operator pods, as text.
    static std::string reconciles(const Guest& scraper) {
        std::istringstream addresses(
            cluster({"-n", kSystemNamespace, "get", "pods", "-l",
                     "app.kubernetes.io/component=operator", "-o", "jsonpath={..podIP}"})
                .out);
        std::string out;
        for (std::string address; addresses >> address;) {
            std::istringstream metrics(get(scraper, "http://" + address + ":8080/metrics"));
            for (std::string line; std::getline(metrics, line);) {
                const bool ofApps = line.find(R"(controller="scalableapp")") != std::string::npos;
                out += ofApps && line.starts_with("controller_runtime_reconcile_total") ? line : "";
            }
        }
        return out;
    }
    // The ports of one pod of the tier that are open to them.
    std::vector<int> open(const Guest& from, const std::string& tier,
                          const std::vector<int>& ports) const {
        auto pods = readyPods("shop", tier);
        EXPECT_FALSE(pods.empty()) << tier;
        // A closed port takes the whole timeout, so all are tried at once.
        std::vector<std::future<bool>> attempts;
        for (int port : pods.empty() ? std::vector<int>() : ports) {
            attempts.push_back(std::async(std::launch::async, connects, from,
                                          base::textAt(pods[0], "/status/podIP"), port));
        }
        std::vector<int> out;
        for (size_t i = 0; i < attempts.size(); ++i) {
            if (attempts[i].get()) {
                out.push_back(ports[i]);
            }
        }
        return out;
    }

  private:
    std::string elsewhere_;
};

TEST_F(NetworkPolicies, OnlyTheApplicationReachesItsDatabase) {
    apply(appYaml("shop", "replicas: 1") + "  database: {replicas: 1}\n");
    ASSERT_TRUE(becomesReady("shop", 240s));
    auto own = guest(ns(), "own", "{scalableapp.dev/app: shop}");
    auto stranger = guest(ns(), "stranger");
    auto outside = guest(elsewhere(), "stranger", "{scalableapp.dev/app: shop}");
    using Ports = std::vector<int>;
    const Ports ports{5432, 8008};
    EXPECT_EQ(open(own, "database", ports), Ports{5432});
    EXPECT_EQ(open(stranger, "database", ports), Ports());
    EXPECT_EQ(open(outside, "database", ports), Ports());
}

TEST_F(NetworkPolicies, AnApplicationOfAllTiersWorksAndStrangersReachNoServer) {
    apply(
        appYaml("shop", "replicas: 2, env: [{name: ZONE, value: z1}]") +
        "  cdn: {replicasPerZone: 2, paths: [{match: '/static/*', ttlSeconds: 60}]}\n"
        "  database: {replicas: 1}\n"
        "  cache: {purpose: CacheAndSession, memoryMiB: 64}\n"
        "  queue: {queues: [{name: orders}]}\n"
        "  workers: [{name: orders, queue: orders, args: [worker], scaling: {minReplicas: 1}}]\n");
    ASSERT_TRUE(becomesReady("shop", 240s));
    auto stranger = guest(ns(), "stranger");
    auto outside = guest(elsewhere(), "stranger", "{scalableapp.dev/app: shop}");
    auto shop = "http://shop." + ns() + ".svc.cluster.local";

    // Through the edges and the web pods to the database, the queue and a worker.
    for (const auto& visitor : {stranger, outside}) {
        auto order = shop + "/orders?key=" + visitor.namespace_;
        EXPECT_TRUE(eventually(60s, "an order is taken", [&] {
            return cluster({"-n", visitor.namespace_, "exec", visitor.name, "--", "curl", "-sf",
                            "-m", "5", "-d", "product=3&key=" + visitor.namespace_,
                            shop + "/orders"})
                .ok();
        }));
        EXPECT_TRUE(eventually(60s, "a worker handles it", [&] {
            return get(visitor, order).find("\"handledBy\" : \"shop-worker-orders-") !=
                   std::string::npos;
        })) << get(visitor, order);
    }
    EXPECT_TRUE(eventually(60s, "products come from the cache", [&] {
        return get(stranger, shop + "/products").find(R"("from":"cache")") != std::string::npos;
    }));
    EXPECT_TRUE(
        buysInBrowser(power({"netns", "kn1"}).out, field("service", "shop", "/spec/clusterIP")));

    auto own = guest(ns(), "own", "{scalableapp.dev/app: shop}");
    using Ports = std::vector<int>;
    for (const auto& [tier, ports, forOwn] :
         {std::tuple("database", Ports{5432, 8008}, Ports{5432}),
          std::tuple("cache", Ports{6379, 6382, 26379}, Ports{6379, 26379}),
          std::tuple("queue", Ports{5672, 15672, 15692}, Ports{5672})}) {
        EXPECT_EQ(open(own, tier, ports), forOwn) << tier;
        EXPECT_EQ(open(stranger, tier, ports), Ports()) << tier;
        EXPECT_EQ(open(outside, tier, ports), Ports()) << tier;
    }

    auto prometheus = guest(ns(), "prometheus", "{app: prometheus}");
    for (const char* process : {"operator", "chaos"}) {
        auto metrics = std::string("http://scalableapp-") + process + "-metrics." +
                       kSystemNamespace + ".svc.cluster.local:8080/metrics";
        EXPECT_NE(get(prometheus, metrics).find("scalableapp_"), std::string::npos) << process;
        EXPECT_EQ(get(stranger, metrics), "") << process;
    }

    // This is the only test with every tier that has the operator to itself.
    EXPECT_TRUE(eventually(120s, "the idle application needs no reconcile for 12 s", [&] {
        const auto before = reconciles(prometheus);
        std::this_thread::sleep_for(12s);  // longer than the interval of the frequent polls
        return !before.empty() && reconciles(prometheus) == before;
    }));
}

TEST_F(NetworkPolicies, LetTheLedgerOfARunReachTheDatabase) {
    apply(appYaml("shop", "replicas: 2", "{scalableapp.dev/chaos: allowed}") + "  database: {}\n");
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_GT(
        base::intAt(survives("database-failover"), "/status/measurements/writes/acknowledged"), 0);
}

// The verdict is another matter: visitors of other zones are not sent to the one that is cut off.
TEST_F(NetworkPolicies, APartitionCutsAZoneOffAndTheReportSaysSo) {
    apply(appYaml("shop", "replicas: 6", "{scalableapp.dev/chaos: allowed}") +
          "  zones: [{name: z1}, {name: z2}, {name: z3}]\n");
    ASSERT_TRUE(becomesReady("shop"));
    auto visitor = guest(ns(), "visitor");
    auto answering = [&] {
        std::set<std::string> out;
        for (const auto& pod : readyPods("shop")) {
            if (connects(visitor, base::textAt(pod, "/status/podIP"), 8080)) {
                out.insert(base::textAt(pod, "/metadata/labels/scalableapp.dev~1zone"));
            }
        }
        return out;
    };
    const std::set<std::string> all{"z1", "z2", "z3"};
    const std::set<std::string> others{"z1", "z3"};
    ASSERT_EQ(answering(), all);
    apply(faulty("cut", "type: NetworkPartition, durationSeconds: 30", "tier: Web, zone: z2", 40));
    EXPECT_TRUE(eventually(90s, "the zone, and no other, is cut off",
                           [&] { return answering() == others; }));
    auto run = finished("cut", 240s);
    ASSERT_TRUE(run);
    EXPECT_EQ(base::stringAt(*run, "/status/driver"), "NetworkPolicy");
    // The Service keeps visitors in their zone, and none of them notices.
    EXPECT_EQ(base::stringAt(*run, "/status/verdict"), "Resilient") << base::dumpJson(*run);
    auto report = plugin({"chaos", "report", "cut-1"});
    EXPECT_NE(report.out.find("web-z2"), std::string::npos) << "who met it: " << report.out;
    EXPECT_EQ(answering(), all) << "the zone is back";
    EXPECT_TRUE(list("networkpolicies", "scalableapp.dev/chaos-run").empty());
}

TEST_F(NetworkPolicies, LoadBalancersAndEdgesAnswerWhomTheirPortsAreFor) {
    apply(appYaml("shop", "replicas: 2") +
          "  loadBalancer: {algorithm: RoundRobin}\n"
          "  cdn: {paths: [{match: '/static/*', ttlSeconds: 60}]}\n");
    ASSERT_TRUE(becomesReady("shop", 200s));
    auto visitor = guest(elsewhere(), "visitor");
    auto prometheus = guest(ns(), "prometheus", "{app: prometheus}");
    using Ports = std::vector<int>;
    EXPECT_TRUE(eventually(120s, "load balancers answer edges alone", [&] {
        return open(visitor, "loadBalancer", {8080, 8404}).empty();
    }));
    EXPECT_EQ(open(prometheus, "loadBalancer", {8080, 8404}), Ports{8404});
    EXPECT_EQ(open(visitor, "cdn", {8080, 8405}), Ports{8080});
    auto shop = "http://shop." + ns() + ".svc.cluster.local/";
    EXPECT_NE(get(visitor, shop), "") << "through edges and load balancers";
    EXPECT_TRUE(conditionIs("shop", "CDNReady", "True")) << "the operator reaches the edges";
    change(R"({"spec":{"cdn":null}})");
    EXPECT_TRUE(eventually(120s, "visitors get in without edges",
                           [&] { return open(visitor, "loadBalancer", {8080}) == Ports{8080}; }));
    EXPECT_NE(get(visitor, shop), "");
}

}  // namespace
