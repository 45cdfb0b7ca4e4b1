// Who may reach load balancers and edges, and by what a load balancer knows an edge.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/common/network_policy.h"
#include "plan/objects.h"
#include "plan/proxy_policies.h"
#include "plan/simulation.h"
#include "plan/stateful/kept_template.h"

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
}

TEST(EdgeKey, BalancersBelieveOnlyRequestsThatHaveIt) {
    Simulation cluster(app(kWeb, kBoth));
    cluster.settle();
    EXPECT_THAT(balancerConfig(cluster),
                HasSubstr("set-src req.hdr(x-real-ip) if { req.hdr(x-edge-key) -m str"));
}

// The parameter is the name of a proxy's Deployment.
class RunningProxies : public testing::TestWithParam<const char*> {
  protected:
    Json& running() { return *find(seen_, "Deployment", GetParam()); }

    Json planned() const {
        for (const auto& [object] : last_.intents) {
            if (object["kind"] == "Deployment" && object["metadata"]["name"] == GetParam()) {
                return object;
            }
        }
        return nullptr;
    }

    // Applies a plan to the Deployment, and returns whether that replaces the pods.
    bool rolls() {
        const Json before = running()["spec"]["template"];
        last_ = plan::planApp(shop_, seen_);
        running()["spec"]["template"] = planned()["spec"]["template"];
        return !base::sameJson(before, running()["spec"]["template"]);
    }

    api::ScalableApp shop_ = app(kWeb, kBoth);
    plan::Observed seen_ = seenAfter(shop_);
    plan::Plan last_;
};

TEST_P(RunningProxies, WithAnotherTemplateAreReplacedAndLeaveNoRestartPending) {
    const Json current = running()["spec"]["template"];
    for (const char* part : {"/spec/containers/0/image", "/spec/containers/0/command/2"}) {
        running()["spec"]["template"][Json::json_pointer(part)] = "of the previous release";
        // The previous release recorded these on a proxy's Deployment.
        running()["metadata"]["annotations"].update({{"scalableapp.dev/template-hash", "other"},
                                                     {"scalableapp.dev/restart-pending", "true"}});
        EXPECT_TRUE(rolls()) << part;
        EXPECT_TRUE(base::sameJson(running()["spec"]["template"], current)) << part;
        EXPECT_EQ(condition(last_, "RestartPending"), nullptr) << part;
        EXPECT_FALSE(plan::restartPending(planned())) << part;
        EXPECT_EQ(base::intAt(planned(), "/spec/strategy/rollingUpdate/maxUnavailable"), 0);
    }
}

TEST_P(RunningProxies, StayWhenTheyAreScaledOrPurged) {
    ++shop_.loadBalancer.replicas;
    ++shop_.cdn->replicasPerZone;
    shop_.cdn->purgeToken = "again";
    EXPECT_FALSE(rolls());
}

TEST_P(RunningProxies, RestartOnceForEachRequest) {
    for (const char* request : {"true", "2027-01-01T00:00:00Z"}) {
        running()["metadata"]["annotations"][plan::kRestartRequested] = request;
        EXPECT_TRUE(rolls());
        EXPECT_FALSE(rolls());
    }
    running()["metadata"]["annotations"].erase(plan::kRestartRequested);
    EXPECT_FALSE(rolls());
}

INSTANTIATE_TEST_SUITE_P(Tiers, RunningProxies, testing::Values("shop-lb", "shop-edge"),
                         [](const auto& one) { return one.index == 0 ? "loadBalancer" : "cdn"; });

}  // namespace
