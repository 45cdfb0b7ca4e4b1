// Who may reach load balancers and edges, and by what a load balancer knows an edge.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/common/network_policy.h"
#include "plan/objects.h"
#include "plan/proxy_policies.h"
#include "plan/simulation.h"

namespace {

using namespace plan_test;
using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using namespace std::chrono_literals;

constexpr const char* kWeb = R"({"image":"shop:1","replicas":4})";
constexpr const char* kBalancer = R"({"loadBalancer":{"algorithm":"RoundRobin"}})";
constexpr const char* kBoth =
    R"({"cdn":{"paths":[{"match":"/a","ttlSeconds":60}]},"loadBalancer":{"algorithm":"RoundRobin"}})";

std::string entry(Simulation& cluster) {
    return (*cluster.find("Service", "shop"))["spec"]["selector"]["scalableapp.dev/tier"];
}

// As people compare them: the order of members says nothing.
void expectOpen(Simulation& cluster, const char* policy, const char* rules) {
    auto* found = cluster.find("NetworkPolicy", policy);
    ASSERT_NE(found, nullptr) << policy;
    EXPECT_TRUE(base::sameJson((*found)["spec"]["ingress"], *base::parseJson(rules)))
        << policy << ": " << base::dumpJsonPretty((*found)["spec"]["ingress"]);
}

Json visitorsOf(Simulation& cluster) {
    return (*cluster.find("NetworkPolicy", "shop-lb"))["spec"]["ingress"][0].value("from", Json());
}

TEST(ProxyPolicies, AreMadeWhereTheOperatorWasToldTo) {
    Simulation cluster(app(kWeb, kBoth));
    cluster.settle();
    EXPECT_THAT(cluster.names("NetworkPolicy"), IsEmpty());
    cluster.seen.environment.metricsReaders = Json::array();
    cluster.settle();
    EXPECT_THAT(cluster.names("NetworkPolicy"), ElementsAre("shop-edge", "shop-lb"));
    cluster.seen.environment.metricsReaders = nullptr;
    cluster.settle();
    EXPECT_THAT(cluster.names("NetworkPolicy"), IsEmpty());
}

TEST(ProxyPolicies, LetVisitorsInAndKeepPortsForWhomTheyAre) {
    Simulation cluster(app(kWeb, kBoth));
    cluster.seen.environment.operatorNamespace = "system";
    cluster.seen.environment.metricsReaders =
        *base::parseJson(R"([{"namespaceSelector":{"matchLabels":{"team":"monitoring"}}}])");
    cluster.settle();
    const std::string operator_ =
        R"([{"podSelector":{"matchLabels":{"app.kubernetes.io/part-of":"scalableapp"}},
             "namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"system"}}}])";
    expectOpen(cluster, "shop-edge",
               (R"([{"ports":[{"protocol":"TCP","port":8080}]},
                    {"ports":[{"protocol":"TCP","port":8405}],"from":)" +
                operator_ + "}]")
                   .c_str());
    expectOpen(cluster, "shop-lb",
               (R"([{"ports":[{"protocol":"TCP","port":8080}]},
                    {"ports":[{"protocol":"TCP","port":8404}],"from":)" +
                operator_ + R"(},
                    {"ports":[{"protocol":"TCP","port":8404}],
                     "from":[{"namespaceSelector":{"matchLabels":{"team":"monitoring"}}}]}])")
                   .c_str());
    // So the plugin knows what the operator would do.
    EXPECT_EQ(plan::metricsReadersSeen(cluster.seen.children),
              cluster.seen.environment.metricsReaders);
    EXPECT_EQ(plan::operatorNamespaceIn(*cluster.find("NetworkPolicy", "shop-edge")), "system");
    EXPECT_TRUE(plan::metricsReadersSeen({}).is_null());
}

TEST(ProxyPolicies, LoadBalancersAnswerEdgesAloneOnceNobodyElseIsLedThere) {
    Simulation cluster(app(kWeb, kBalancer));
    cluster.seen.environment.metricsReaders = Json::array();
    cluster.settle();
    EXPECT_TRUE(visitorsOf(cluster).is_null());
    cluster.spec(app(kWeb, kBoth));
    cluster.settle();
    ASSERT_EQ(entry(cluster), "cdn");
    EXPECT_TRUE(visitorsOf(cluster).is_null()) << "some node may still lead visitors there";
    EXPECT_LE(cluster.last.requeueAfter.value_or(1h), 61s);
    cluster.pass(61s);
    cluster.settle();
    EXPECT_EQ(base::textAt(visitorsOf(cluster), "/0/podSelector/matchLabels/scalableapp.dev~1tier"),
              "cdn");
    cluster.seen.children.push_back(edgePod("a", "another"));
    cluster.settle();
    ASSERT_EQ(condition(cluster.last, "CDNReady")->status, "False") << "a purge is under way";
    EXPECT_FALSE(visitorsOf(cluster).is_null());
}

TEST(ProxyPolicies, LoadBalancersAnswerVisitorsWheneverTheServiceLeadsThere) {
    Simulation cluster(app(kWeb, kBoth));
    cluster.seen.environment.metricsReaders = Json::array();
    cluster.settle();
    cluster.pass(61s);
    cluster.settle();
    ASSERT_FALSE(visitorsOf(cluster).is_null());
    cluster.breakPods("shop-edge");
    for (int i = 0; i < 4; ++i) {
        cluster.step();
        EXPECT_TRUE(entry(cluster) == "cdn" || visitorsOf(cluster).is_null()) << "step " << i;
    }
    EXPECT_EQ(entry(cluster), "loadBalancer");
}

// --- the key

std::string balancerConfig(Simulation& cluster) {
    return (*cluster.find(
        "Deployment",
        "shop-lb"))["spec"]["template"]["metadata"]["annotations"]["scalableapp.dev/haproxy.cfg"];
}

TEST(EdgeKey, IsMadeBeforeThePodsThatNeedIt) {
    Simulation cluster(app(kWeb, kBoth));
    cluster.step();
    ASSERT_EQ(cluster.last.secrets.size(), 1U);
    const Json secret = cluster.last.secrets[0].object;
    EXPECT_EQ(base::textAt(secret, "/metadata/name"), "shop-edge-key");
    EXPECT_EQ(base::textAt(secret, "/stringData/key"), "${password:edge}");
    EXPECT_EQ(base::textAt(secret, "/metadata/ownerReferences/0/name"), "shop");
    for (const char* deployment : {"shop-edge", "shop-lb"}) {
        EXPECT_EQ(
            base::textAt(*cluster.find("Deployment", deployment),
                         "/spec/template/spec/containers/0/env/0/valueFrom/secretKeyRef/name"),
            "shop-edge-key");
    }
    cluster.settle();
    EXPECT_THAT(cluster.last.secrets, IsEmpty());
    // As an earlier operator has left it.
    (*cluster.find("Deployment", "shop-edge"))["spec"]["template"]["spec"]["containers"][0].erase(
        "env");
    cluster.step();
    EXPECT_EQ(cluster.last.secrets.size(), 1U);
}

TEST(EdgeKey, EdgesWithoutOneAreBelievedAsLongAsTheyServe) {
    Simulation cluster(app(kWeb, kBoth));
    cluster.settle();
    const char* keyed = "set-src req.hdr(x-real-ip) if { req.hdr(x-edge-key) -m str";
    EXPECT_THAT(balancerConfig(cluster), HasSubstr(keyed));
    cluster.seen.children.push_back(edgePod("old"));
    cluster.settle();
    EXPECT_THAT(balancerConfig(cluster), HasSubstr("set-src req.hdr(x-real-ip)\n"));
    EXPECT_THAT(balancerConfig(cluster), Not(HasSubstr(keyed)));
    (*cluster.find("Pod", "old"))["spec"]["containers"] =
        *base::parseJson(R"([{"name":"nginx","env":[{"name":"EDGE_KEY"}]}])");
    cluster.settle();
    EXPECT_THAT(balancerConfig(cluster), HasSubstr(keyed));
}

}  // namespace
