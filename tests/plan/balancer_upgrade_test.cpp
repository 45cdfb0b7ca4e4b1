// Running balancers and edges keep their pod template across an operator upgrade.
// tests/plan/released has the templates of real releases.
#include <gmock/gmock.h>

#include <map>
#include <regex>

#include "plan/cdn/cdn.h"
#include "plan/common/worker_routes.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/objects.h"
#include "plan/stateful/kept_template.h"
#include "support/spec_fields.h"

namespace balancer_upgrade_test {
namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;

struct Proxy {
    std::string tier;
    std::string deployment;
    std::string config;
    std::string warning;
};

const Proxy kBalancers{"loadBalancer", "shop-lb", "scalableapp.dev/haproxy.cfg",
                       "BalancerConfigOutdated"};
const Proxy kEdges{"cdn", "shop-edge", "scalableapp.dev/nginx.conf", "EdgeConfigOutdated"};

class BalancerUpgrade : public testing::Test {
  protected:
    explicit BalancerUpgrade(Proxy proxy = kBalancers) : proxy_(std::move(proxy)) {
        annotations().erase("scalableapp.dev/template-inputs");
        annotations().erase("scalableapp.dev/template-hash");
        config() += "# of an earlier operator\n";
        for (const char* type : {"LoadBalancerReady", "CDNReady"}) {
            auto& ready = shop_.conditions.emplace_back();
            ready.type = type;
            ready.status = api::kTrue;
            ready.observedGeneration = shop_.generation;
        }
    }

    Json& running() { return *plan_test::find(seen_, "Deployment", proxy_.deployment); }
    Json& annotations() { return running()["metadata"]["annotations"]; }
    Json& podAnnotations() { return running()["spec"]["template"]["metadata"]["annotations"]; }
    std::string& config() { return podAnnotations()[proxy_.config].get_ref<std::string&>(); }

    // Applies a plan, and returns whether that replaces the pods.
    bool rolls() {
        const auto before = running()["spec"]["template"];
        const auto request = annotations().value(plan::kRestartRequested, "");
        auto planned = plan::planApp(shop_, seen_);
        for (auto& [object] : planned.intents) {
            if (object["kind"] == "Deployment" && object["metadata"]["name"] == proxy_.deployment) {
                annotations() = object["metadata"]["annotations"];
                annotations()[plan::kRestartRequested] = request;
                running()["spec"]["template"] = object["spec"]["template"];
            }
        }
        return !base::sameJson(before, running()["spec"]["template"]);
    }

    void expectPending(bool pending) const {
        const auto status = base::dumpJson(plan::planApp(shop_, seen_).status);
        for (const auto& text : {std::string("RestartPending"), proxy_.warning,
                                 "restart shop -n ns --tier " + proxy_.tier}) {
            EXPECT_EQ(status.find(text) != std::string::npos, pending) << text;
        }
    }

    const Proxy proxy_;
    api::ScalableApp shop_ =
        plan_test::app(R"({"image":"shop:1","replicas":2,"canary":{}})",
                       R"({"cdn":{"paths":[{"match":"/a","ttlSeconds":60}]}})");
    plan::Observed seen_ = plan_test::seenAfter(shop_);
};

class ProxyUpgrade : public BalancerUpgrade, public testing::WithParamInterface<const char*> {
  protected:
    ProxyUpgrade() : BalancerUpgrade(GetParam() == kEdges.tier ? kEdges : kBalancers) {}
};

TEST_P(ProxyUpgrade, PodsStayUntilTheSpecChangesThem) {
    EXPECT_FALSE(rolls());
    const auto isCurrent = proxy_.tier == kEdges.tier ? plan::edgesCurrent : plan::balancerCurrent;
    EXPECT_TRUE(isCurrent(shop_, seen_));
    expectPending(true);
    ++shop_.generation;
    shop_.conditions.clear();
    ++shop_.loadBalancer.replicas;
    ++shop_.cdn->replicasPerZone;
    shop_.cdn->purgeToken = "again";
    EXPECT_FALSE(rolls());
    shop_.monitoring.requestLogs = true;
    EXPECT_TRUE(rolls());
    expectPending(false);
    EXPECT_FALSE(rolls());
}

TEST_P(ProxyUpgrade, AnUnchangedTemplateLeavesNothingPending) {
    config().erase(config().find("# of an earlier"));
    annotations()[plan::kRestartRequested] = "true";
    EXPECT_FALSE(rolls());
    EXPECT_FALSE(rolls());
    expectPending(false);
}

TEST_P(ProxyUpgrade, ASpecChangeDuringTheUpgradeIsNotLost) {
    ++shop_.generation;
    EXPECT_TRUE(rolls());
}

TEST_P(ProxyUpgrade, TheHealthPathOfAnEarlierReleaseIsNotKept) {
    config() = std::regex_replace(config(), std::regex("/healthz"), "/earlier");
    EXPECT_TRUE(rolls());
}

TEST_P(ProxyUpgrade, ANewDefaultImageWaitsToo) {
    running()["spec"]["template"]["spec"]["containers"][0]["image"] = "earlier:1";
    EXPECT_FALSE(rolls());
    EXPECT_FALSE(rolls());
    expectPending(true);
}

TEST_P(ProxyUpgrade, AnImageThatTheSpecNamesGetsTheNewConfiguration) {
    auto spec = *shop_.rawSpec;
    spec[proxy_.tier]["image"] = "named:1";
    shop_.rawSpec = std::make_shared<const Json>(spec);
    (proxy_.tier == kEdges.tier ? shop_.cdn->image : shop_.loadBalancer.image) = "named:1";
    EXPECT_TRUE(rolls());
    expectPending(false);
}

TEST_P(ProxyUpgrade, EachRequestRestartsThemOnce) {
    EXPECT_FALSE(rolls());
    for (const char* request : {"true", "2027-01-01T00:00:00Z"}) {
        annotations()[plan::kRestartRequested] = request;
        EXPECT_TRUE(rolls());
        EXPECT_FALSE(rolls());
    }
    annotations().erase(plan::kRestartRequested);
    EXPECT_FALSE(rolls());
    expectPending(false);
}

TEST_P(ProxyUpgrade, ARequestThatAnEarlierOperatorAnsweredIsNotNew) {
    annotations()[plan::kRestartRequested] = "true";
    EXPECT_FALSE(rolls());
    EXPECT_FALSE(rolls());
    annotations()[plan::kRestartRequested] = "2027-01-01T00:00:00Z";
    EXPECT_TRUE(rolls());
    EXPECT_THAT(config(), Not(HasSubstr("# of an earlier")));
}

INSTANTIATE_TEST_SUITE_P(Tiers, ProxyUpgrade, testing::Values("loadBalancer", "cdn"),
                         [](const auto& one) { return std::string(one.param); });

TEST_F(BalancerUpgrade, AZoneThatLeftDuringTheUpgradeIsNotKept) {
    config() += "    server-template zone-z1- 1-8 _http._tcp.shop-web-z1\n";
    EXPECT_TRUE(rolls());
}

TEST_F(BalancerUpgrade, ARouteThatLeftDuringTheUpgradeIsNotKept) {
    podAnnotations()[plan::kRoutesAnnotation] = R"([{"worker":"chat","path":"/chat"}])";
    EXPECT_TRUE(rolls());
}

TEST_F(BalancerUpgrade, ACanaryTestUpdatesThemOnlyIfTheyCountInAnotherWay) {
    auto& canary = seen_.children.emplace_back(*plan_test::find(seen_, "Deployment", "shop-web"));
    canary["metadata"]["name"] = "shop-canary";
    canary["metadata"]["labels"]["scalableapp.dev/tier"] = "canary";
    canary["spec"]["replicas"] = 1;
    EXPECT_FALSE(rolls());
    config() = std::regex_replace(config(), std::regex("txn.marks"), "txn.earlier");
    canary["spec"]["replicas"] = 0;
    EXPECT_FALSE(rolls()) << "a withdrawn canary needs no counts";
    canary["spec"]["replicas"] = 1;
    EXPECT_TRUE(rolls());
}

// By name, the annotations of the proxies' Deployments for `spec` on top of `context`.
std::map<std::string, Json> proxyAnnotations(Json context, const Json& spec) {
    context.merge_patch(spec);
    const auto app = api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                            {"kind", api::kKind},
                                            {"metadata", {{"name", "shop"}, {"namespace", "ns"}}},
                                            {"spec", context}});
    std::map<std::string, Json> out;
    for (const auto& tier : plan::tiers()) {
        if (app && tier.proxy && tier.wanted(*app)) {
            for (auto& object : tier.intents(*app, {.children = {}, .now = {}}).objects) {
                if (object["kind"] == "Deployment") {
                    out[base::textAt(object, "/metadata/name")] = object["metadata"]["annotations"];
                }
            }
        }
    }
    return out;
}

// Otherwise running proxies would take the change for one of the operator, and never get it.
TEST(ProxyInputs, ChangeWithEveryFieldThatChangesTheTemplate) {
    const auto context = base::parseJson(R"({"loadBalancer": {"algorithm": "RoundRobin"},
        "resilience": {"bulkhead": {"maxConcurrentRequests": 100}},
        "cdn": {"paths": [{"match": "/a", "ttlSeconds": 60}]}})")
                             .value();
    int changes = 0;
    for (const auto& field : test::specFields(test::specSchema(CRDS))) {
        auto before = proxyAnnotations(context, field.specs[0]);
        EXPECT_FALSE(before.empty()) << field.path;
        for (auto& [name, after] : proxyAnnotations(context, field.specs[1])) {
            if (before.contains(name) && before[name]["scalableapp.dev/template-hash"] !=
                                             after["scalableapp.dev/template-hash"]) {
                ++changes;
                EXPECT_NE(before[name]["scalableapp.dev/template-inputs"],
                          after["scalableapp.dev/template-inputs"])
                    << field.path << " in " << name;
            }
        }
    }
    EXPECT_GT(changes, 60);
}

}  // namespace
}  // namespace balancer_upgrade_test
