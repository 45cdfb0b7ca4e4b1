// How the fields for overload and uploads reach balancers, edges, the way in and the exports.
#include <gmock/gmock.h>

#include "cli/export/export.h"
#include "plan/objects.h"

namespace spec_test {
namespace {

using base::Json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kWeb = R"({"image":"shop:1"})";
constexpr const char* kFair =
    R"("resilience":{"bulkhead":{"maxConcurrentRequests":4,"order":"Fair"}})";
constexpr const char* kCdn = R"("cdn":{"paths":[{"match":"/*","ttlSeconds":60}]})";
constexpr const char* kBalanced = R"("loadBalancer":{"algorithm":"RoundRobin"})";
constexpr const char* kBucket = R"("bucket":{"path":"/files"})";

api::ScalableApp with(std::initializer_list<const char*> sections, const char* web = kWeb) {
    std::string spec;
    for (const char* section : sections) {
        spec += std::string(spec.empty() ? "" : ",") + section;
    }
    return plan_test::app(web, "{" + spec + "}");
}

Json planned(const api::ScalableApp& app, const std::string& kind, const std::string& name,
             const plan::Environment& environment = {}) {
    plan::Observed seen{.children = {}, .now = plan_test::clockStart()};
    seen.assumeServing = true;
    seen.environment = environment;
    for (const auto& intent : plan::planApp(app, seen).intents) {
        if (intent.object["kind"] == kind &&
            base::textAt(intent.object, "/metadata/name") == name) {
            return intent.object;
        }
    }
    ADD_FAILURE() << "no " << kind << " " << name;
    return {};
}

std::string haproxyOf(const api::ScalableApp& app) {
    return base::textAt(planned(app, "Deployment", "shop-lb"),
                        "/spec/template/metadata/annotations/scalableapp.dev~1haproxy.cfg");
}

std::string nginxOf(const api::ScalableApp& app) {
    return base::textAt(planned(app, "Deployment", "shop-edge"),
                        "/spec/template/metadata/annotations/scalableapp.dev~1nginx.conf");
}

TEST(FairOrder, IsOffByDefault) {
    const auto app = with({R"("resilience":{"bulkhead":{"maxConcurrentRequests":4}})", kCdn});
    EXPECT_THAT(haproxyOf(app), AllOf(HasSubstr("maxconn 2"), Not(HasSubstr("priority"))));
    EXPECT_THAT(nginxOf(app), AllOf(HasSubstr("proxy_pass"), Not(HasSubstr("X-Edge-First"))));
    EXPECT_THAT(haproxyOf(with({kFair})), HasSubstr("set-priority-class"));
    EXPECT_THAT(nginxOf(with({kFair, kCdn})), HasSubstr("X-Edge-First"));
}

TEST(FairOrder, ReadsForwardedAddressesOnlyBehindAController) {
    const auto reads = HasSubstr("hdr_ip(x-forwarded-for");
    const char* ingress = R"("loadBalancer":{"exposure":"Ingress","host":"shop.example"})";
    const char* gateway = R"("loadBalancer":{"exposure":"Gateway","host":"shop.example"})";
    EXPECT_THAT(haproxyOf(with({kFair, ingress})), reads);
    EXPECT_THAT(haproxyOf(with({kFair, gateway})), reads);
    EXPECT_THAT(haproxyOf(with({kFair, ingress, kCdn})), reads) << "while no edge serves";
    EXPECT_THAT(haproxyOf(with({kFair, R"("loadBalancer":{"exposure":"LoadBalancer"})"})),
                Not(reads));
}

TEST(FairOrder, KeepsClientAddressesAtAServiceOfTypeLoadBalancer) {
    const auto service =
        planned(with({kFair, R"("loadBalancer":{"exposure":"LoadBalancer"})"}), "Service", "shop");
    EXPECT_EQ(base::textAt(service, "/spec/externalTrafficPolicy"), "Local");
    EXPECT_EQ(base::at(service, "/spec/sessionAffinity"), nullptr);
    EXPECT_EQ(base::at(planned(with({kFair}), "Service", "shop"), "/spec/externalTrafficPolicy"),
              nullptr);
}

TEST(LoadReport, IsThereOnlyForScalingByRequests) {
    const char* scaling =
        R"({"image":"shop:1","autoscaling":{"maxReplicas":4,"targetConcurrentRequests":3}})";
    EXPECT_THAT(haproxyOf(with({}, scaling)), HasSubstr("path /load"));
    EXPECT_THAT(haproxyOf(with({kBalanced})), Not(HasSubstr("path /load")));
}

TEST(ServedBucket, IsTheOwnOneBehindALoadBalancer) {
    const char* external = R"("bucket":{"external":{"secretName":"s3"}})";
    const auto own = with({kBalanced, kBucket, kCdn});
    EXPECT_THAT(haproxyOf(own), AllOf(HasSubstr(R"(path_beg "/files/")"),
                                      HasSubstr("shop-bucket.ns.svc.cluster.local:7070")));
    EXPECT_THAT(nginxOf(own), HasSubstr("location ^~ /files/"));
    EXPECT_EQ(haproxyOf(with({kBalanced, external})), haproxyOf(with({kBalanced})));
    EXPECT_EQ(nginxOf(with({kBalanced, external, kCdn})), nginxOf(with({kBalanced, kCdn})));
    EXPECT_EQ(nginxOf(with({kBucket, kCdn})), nginxOf(with({kCdn})));
}

TEST(ServedBucket, TurnsOffTheTimeoutOfAGatewaysRoute) {
    plan::Environment environment{.gatewayApi = true, .gatewayClass = "envoy"};
    environment.gateway.routeTimeouts = true;
    const auto app = with(
        {kBucket,
         R"("loadBalancer":{"algorithm":"RoundRobin","exposure":"Gateway","host":"shop.example"})"});
    EXPECT_EQ(base::textAt(planned(app, "HTTPRoute", "shop", environment),
                           "/spec/rules/0/timeouts/request"),
              "0s");
}

TEST(ServedBucket, BypassesTheCacheOfEveryProvider) {
    const auto app = with({kBalanced, kBucket, kCdn});
    const auto bySpec = with({R"("cdn":{"paths":[
        {"match":"/files","ttlSeconds":0,"negativeTTLSeconds":0},
        {"match":"/files/*","ttlSeconds":0,"negativeTTLSeconds":0},{"match":"/*","ttlSeconds":60}]})"});
    const cli::ExportNames names{.host = "shop.example", .origin = "origin.example", .target = ""};
    using Type = api::CdnProviderType;
    for (const auto type : {Type::CloudFront, Type::Cloudflare, Type::Fastly, Type::GoogleCloud}) {
        const api::CdnProvider provider{.name = "main", .type = type, .domain = ""};
        const auto made = cli::exportCdn(app, provider, names);
        EXPECT_THAT(made.text, HasSubstr("/files/"));
        EXPECT_EQ(made.text, cli::exportCdn(bySpec, provider, names).text);
        EXPECT_THAT(made.notes, testing::Contains(HasSubstr("bucket.path")));
        if (const auto answers = cli::exportAnswers(app, provider, names)) {
            EXPECT_EQ(answers->text, cli::exportAnswers(bySpec, provider, names)->text);
        }
    }
}

}  // namespace
}  // namespace spec_test
