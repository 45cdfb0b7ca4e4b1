// The warnings that depend on the version of HAProxy or nginx.
#include <gmock/gmock.h>

#include "plan/balancing.h"
#include "plan/common/tested_series.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/loadbalancer/versions.h"
#include "plan/objects.h"

namespace proxy_versions_test {
namespace {

using base::Json;
using base::textAt;
using testing::HasSubstr;

class ProxyVersions : public plan_test::Balancing {
  protected:
    void runs(const std::string& tier, const std::string& image) {
        seen_ = plan_test::seenAfter(shop_);
        Json pod = plan_test::edgePod("proxy");
        const auto planned = (*plan_test::find(
            seen_, "Deployment", tier == "cdn" ? "shop-edge" : "shop-lb"))["spec"]["template"];
        pod.update(planned, true);
        pod["spec"]["containers"][0]["image"] = image;
        pod["status"]["podIP"] = "127.0.0.1";
        seen_.children.push_back(pod);
    }

    void reports(const std::string& poll, const std::string& body) {
        seen_.answers[poll + "/proxy"] = {.status = 200, .body = body};
    }

    std::string warning(const std::string& reason) const {
        const auto status = plan::planApp(shop_, seen_).status;
        for (const auto& one : base::arrayAt(status, "/warnings")) {
            if (one["reason"] == reason) {
                return textAt(one, "/message");
            }
        }
        return "";
    }

    api::ScalableApp shop_ = plan_test::app(
        R"({"image":"shop:1"})",
        R"({"loadBalancer":{"algorithm":"RoundRobin"},"cdn":{"paths":[{"match":"/a","ttlSeconds":1}]}})");
    plan::Observed seen_;
};

TEST_F(ProxyVersions, WhatAProxyReportsCountsMoreThanItsTag) {
    runs("loadBalancer", "haproxy:3.4.7");
    reports("loadBalancer/version", "haproxy_process_build_info{version=\"3.1.4-1a2b3c\"} 1\n");
    EXPECT_THAT(warning("UntestedVersion"), HasSubstr("HAProxy 3.1"));
    runs("cdn", "nginx:stable");
    EXPECT_EQ(warning("UntestedVersion"), "");
    reports("cdn/usage", R"({"maxConnections": 100, "version": "1.28.0"})");
    EXPECT_THAT(warning("UntestedVersion"),
                HasSubstr("nginx 1.28: set `cdn.image` to an image of 1.22, 1.26 or 1.30"));
}

TEST_F(ProxyVersions, OnlyASeriesThatWasNotTestedIsAWarning) {
    for (const char* image : {"haproxy:2.8.27", "haproxy:3.1", "haproxy:3.5.0"}) {
        runs("loadBalancer", image);
        EXPECT_THAT(warning("UntestedVersion"), HasSubstr("`loadBalancer.image`")) << image;
    }
    for (const auto series : plan::kHaproxySeries) {
        runs("loadBalancer", "haproxy:" + std::string(series));
        EXPECT_EQ(warning("UntestedVersion"), "") << series;
    }
    EXPECT_EQ(plan::seriesText(plan::imageTagOf(api::kHaproxyImage).version),
              plan::kHaproxySeries.back());
    EXPECT_EQ(plan::seriesText(plan::imageTagOf(api::kNginxImage).version),
              plan::kNginxSeries.back());
}

TEST_F(ProxyVersions, ARealHaproxyAnswersThePollWithItsVersion) {
    runs("loadBalancer", "haproxy:lts");
    const auto poll = plan::balancerVersionPolls(seen_).at(0);
    const plan_test::Balancer balancer(model(), {{"web", pods(1)}});
    const auto body = balancer.admin(poll.path).body;
    EXPECT_LT(body.size(), poll.mostBytes / 2);
    const auto version = poll.digest({.status = 200, .body = body});
    EXPECT_EQ(plan::versionIn(version).size(), 3U) << version;
    EXPECT_THAT(e2e::run({plan_test::haproxyBinary(), "-v"}).out, HasSubstr(version));
}

}  // namespace
}  // namespace proxy_versions_test
