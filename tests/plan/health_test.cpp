// Whoever stands before the web pods checks them as their readiness probe does.
#include "plan/pod/web_health.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"

namespace {

using namespace plan_test;
using base::Json;
using testing::HasSubstr;
using testing::Not;

// The readiness probe of the container `web`, patched.
api::ScalableApp probed(const Json& probe, const std::string& spec = "{}") {
    Json container{{"name", "web"}, {"readinessProbe", probe}};
    Json patch{{"spec", {{"containers", Json::array({container})}}}};
    Json web{{"image", "shop:1"}, {"overrides", {{"podTemplatePatch", patch.dump()}}}};
    return app(web.dump(), spec);
}

TEST(HealthCheck, IsThatOfTheSpecWhereNothingIsPatched) {
    auto check = plan::healthCheckOf(app(R"({"image":"shop:1","health":{"path":"/up"}})"));
    EXPECT_EQ(check.path, "/up");
    EXPECT_TRUE(check.headers.empty());
    EXPECT_EQ(check.port, 0);
    EXPECT_EQ(plan::healthCheckOf(probed({{"periodSeconds", 1}})).path, "/healthz");
}

TEST(HealthCheck, SendsTheHeadersOfTheSpecInEveryProbe) {
    auto shop =
        app(R"({"image":"shop:1","health":{"headers":[{"name":"Host","value":"shop.example"}]}})");
    EXPECT_EQ(plan::healthCheckOf(shop).headers,
              (std::vector<api::NameValue>{{"Host", "shop.example"}}));
    auto seen = seenAfter(shop);
    auto container = (*find(seen, "Deployment"))["spec"]["template"]["spec"]["containers"][0];
    for (const char* probe : {"startupProbe", "readinessProbe", "livenessProbe"}) {
        EXPECT_EQ(container[probe]["httpGet"]["httpHeaders"],
                  Json::array({{{"name", "Host"}, {"value", "shop.example"}}}))
            << probe;
    }
}

TEST(HealthCheck, UsesTheManagementPortInProbesAndLoadBalancers) {
    auto shop = app(R"({"image":"shop:1","health":{"port":9000},"canary":{}})");
    auto seen = seenAfter(shop);
    auto container =
        (*find(seen, "Deployment", "shop-web"))["spec"]["template"]["spec"]["containers"][0];
    for (const char* probe : {"startupProbe", "readinessProbe", "livenessProbe"}) {
        EXPECT_EQ(container[probe]["httpGet"]["port"], 9000) << probe;
    }
    const auto balancer = base::dumpJson(*find(seen, "Deployment", "shop-lb"));
    EXPECT_THAT(balancer.substr(balancer.find("backend web")),
                testing::ContainsRegex(" port 9000.* port 9000"));
    EXPECT_EQ(plan::healthCheckOf(app(R"({"image":"shop:1","health":{"port":8080}})")).port, 0);
}

TEST(HealthCheck, FollowsTheReadinessProbe) {
    auto check = plan::healthCheckOf(probed(
        {{"httpGet",
          {{"path", "ready"},
           {"httpHeaders", Json::array({{{"name", "Host"}, {"value", "shop.example"}}})}}}}));
    EXPECT_EQ(check.path, "/ready");
    ASSERT_EQ(check.headers.size(), 1U);
    EXPECT_EQ(check.headers[0], (api::NameValue{"Host", "shop.example"}));
    EXPECT_EQ(check.port, 0);
    EXPECT_EQ(plan::healthCheckOf(probed({{"httpGet", {{"port", 8080}}}})).port, 0);
    EXPECT_EQ(plan::healthCheckOf(probed({{"httpGet", {{"port", 9000}}}})).port, 9000);
}

TEST(HealthCheck, ByOtherMeansIsLeftToTheKubelet) {
    for (const auto& probe :
         {Json{{"httpGet", nullptr}, {"tcpSocket", {{"port", "http"}}}},
          Json{{"httpGet", nullptr}, {"exec", {{"command", {"true"}}}}}, Json(nullptr),
          Json{{"httpGet", {{"scheme", "HTTPS"}}}}, Json{{"httpGet", {{"host", "10.0.0.1"}}}},
          Json{{"httpGet", {{"port", "unknown"}}}}}) {
        EXPECT_EQ(plan::healthCheckOf(probed(probe)).path, "") << probe;
    }
}

std::string configOf(const api::ScalableApp& app, const char* deployment, const char* file) {
    auto seen = seenAfter(app);
    const auto* found = find(seen, "Deployment", deployment);
    EXPECT_NE(found, nullptr);
    const auto* text =
        found == nullptr ? nullptr : base::at(*found, "/spec/template/metadata/annotations");
    return text == nullptr ? "" : text->value(file, "");
}

TEST(HealthCheck, IsWhatBalancersAndEdgesDo) {
    Json probe{{"httpGet",
                {{"path", "/ready"},
                 {"port", 9000},
                 {"httpHeaders", Json::array({{{"name", "host"}, {"value", "50%.example"}}})}}}};
    auto balancer = configOf(probed(probe, R"({"loadBalancer":{"algorithm":"RoundRobin"}})"),
                             "shop-lb", "scalableapp.dev/haproxy.cfg");
    EXPECT_THAT(balancer,
                HasSubstr("uri \"/ready\" ver HTTP/1.1 hdr \"host\" \"50\\x25\\x25.example\""));
    EXPECT_THAT(balancer, HasSubstr(" port 9000\n"));
    EXPECT_THAT(balancer, Not(HasSubstr("hdr Host shop")));
    probe = {{"httpGet", nullptr}, {"tcpSocket", {{"port", "http"}}}};
    balancer = configOf(probed(probe, R"({"loadBalancer":{"algorithm":"RoundRobin"}})"), "shop-lb",
                        "scalableapp.dev/haproxy.cfg");
    EXPECT_THAT(balancer, Not(HasSubstr("httpchk")));
    EXPECT_THAT(balancer, HasSubstr("default-server check "));
    probe = {{"httpGet",
              {{"path", "/ready"},
               {"httpHeaders", Json::array({{{"name", "Host"}, {"value", "shop.example"}}})}}}};
    auto edge = configOf(probed(probe, R"({"cdn":{"paths":[{"match":"/a","ttlSeconds":9}]}})"),
                         "shop-edge", "scalableapp.dev/nginx.conf");
    EXPECT_THAT(edge, HasSubstr("proxy_set_header Host \"shop.example\";"));
    EXPECT_THAT(edge, HasSubstr(":/ready;"));
}

}  // namespace
