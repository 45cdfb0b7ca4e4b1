// The warnings that depend on the version of HAProxy or nginx.
#include <gmock/gmock.h>

#include <fstream>

#include "plan/balancing.h"
#include "plan/common/tested_series.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/loadbalancer/versions.h"
#include "plan/objects.h"

namespace proxy_versions_test {
namespace {

using base::Json;
using base::textAt;
using testing::AllOf;
using testing::HasSubstr;

Json balancerTemplateOf(const std::string& release) {
    std::ifstream in(std::string(GOLDEN) + "/../released/" + release + "/tutorial-shop.jsonl");
    for (std::string line; std::getline(in, line);) {
        const auto object = base::parseJson(line).value();
        if (object["kind"] == "Deployment" && object["metadata"]["name"] == "shop-lb") {
            return object["spec"]["template"];
        }
    }
    ADD_FAILURE() << release << " has no load balancer";
    return {};
}

class ProxyVersions : public plan_test::Balancing {
  protected:
    // `release`: whose template the pod has; empty: today's.
    void runs(const std::string& tier, const std::string& image, const std::string& release = "") {
        seen_ = plan_test::seenAfter(shop_);
        Json pod = plan_test::edgePod("proxy");
        const auto planned = (*plan_test::find(
            seen_, "Deployment", tier == "cdn" ? "shop-edge" : "shop-lb"))["spec"]["template"];
        pod.update(release.empty() ? planned : balancerTemplateOf(release), true);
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

TEST_F(ProxyVersions, AReleasedTemplateOnAnAffectedHaproxyNamesTheHarmAndTheCommand) {
    for (const char* release : {"0.5", "0.6", "0.7"}) {
        runs("loadBalancer", "haproxy:3.4.3", release);
        EXPECT_THAT(warning("BalancerLosesRequests"),
                    AllOf(HasSubstr("3.4.3"), HasSubstr("every WebSocket gets 502"),
                          HasSubstr("restart shop -n ns --tier loadBalancer")))
            << release;
    }
    for (const char* image : {"haproxy:3.0", "haproxy:3.2.19-alpine", "haproxy:3.3.1"}) {
        runs("loadBalancer", image, "0.7");
        EXPECT_THAT(warning("BalancerLosesRequests"), HasSubstr("a POST")) << image;
    }
}

TEST_F(ProxyVersions, OtherVersionsAndTodaysTemplateLoseNoRequests) {
    for (const char* image : {"haproxy:2.6.32", "haproxy:3.2.20", "haproxy:3.4.5", "haproxy:3.4",
                              "haproxy:lts", "team/balancer:3.4.3"}) {
        runs("loadBalancer", image, "0.7");
        EXPECT_EQ(warning("BalancerLosesRequests"), "") << image;
    }
    for (const char* image : {"haproxy:3.0.11", "haproxy:3.4.3"}) {
        runs("loadBalancer", image);
        EXPECT_EQ(warning("BalancerLosesRequests"), "") << image;
    }
}

TEST_F(ProxyVersions, WhatAProxyReportsCountsMoreThanItsTag) {
    runs("loadBalancer", "haproxy:3.4.7", "0.7");
    reports("loadBalancer/version", "haproxy_process_build_info{version=\"3.4.4-1a2b3c\"} 1\n");
    EXPECT_THAT(warning("BalancerLosesRequests"), HasSubstr("3.4.4 and"));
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
