// The limits of load balancers and edges, and their warnings. proxies_test.py fills real ones.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/cdn/nginx_admission.h"
#include "plan/common/proxy_limits.h"
#include "plan/common/proxy_usage.h"
#include "plan/objects.h"

namespace proxy_limits_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

// `fields` go into both tiers.
api::ScalableApp withProxies(const std::string& fields = "") {
    return plan_test::app(R"({"image":"shop:1"})",
                          R"({"loadBalancer":{)" + fields + R"("algorithm":"RoundRobin"},"cdn":{)" +
                              fields + R"("paths":[{"match":"/a","ttlSeconds":9}]}})");
}

TEST(ProxyLimits, TheDefaultsHoldWhatTheyAdmit) {
    auto shop = withProxies();
    EXPECT_TRUE(plan::proxyMemoryRisks(shop).empty());
    shop.resilience.retry.emplace();
    shop.cdn->origins.push_back({.name = "other", .host = "other.example"});
    EXPECT_TRUE(plan::proxyMemoryRisks(shop).empty());
    EXPECT_GE(plan::balancerLimits(shop).requests, 9000);
}

TEST(ProxyLimits, LittleMemoryAdmitsAsManyWebSocketsAsBeforeAndIsARisk) {
    const auto shop = withProxies(R"("resources":{"limits":{"memory":"128Mi"}},)");
    EXPECT_EQ(plan::balancerLimits(shop).connections, 20000);
    EXPECT_EQ(plan::balancerLimits(128, true).connections, 9900);
    EXPECT_EQ(plan::edgeLimits(*shop.cdn).connections, 32768);
    EXPECT_EQ(plan::edgeLimits(*shop.cdn).streams, 8192);
    const auto risks = plan::proxyMemoryRisks(shop);
    ASSERT_EQ(risks.size(), 2U);
    EXPECT_THAT(risks[0].what, HasSubstr("128Mi"));
    EXPECT_THAT(risks[1].remedy, HasSubstr("`cdn.resources.limits.memory` to 2048Mi"));
}

TEST(ProxyLimits, MoreMemoryGivesMoreRoomAlsoByAPatch) {
    auto shop = withProxies();
    const auto usual = plan::edgeLimits(*shop.cdn);
    shop.cdn->overrides.podTemplatePatch =
        R"({"spec":{"containers":[{"name":"nginx","resources":{"limits":{"memory":"4Gi"}}}]}})";
    const auto more = plan::edgeLimits(*shop.cdn);
    EXPECT_GE(more.streams, 2 * usual.streams);
    EXPECT_GE(more.requests, 2 * usual.requests);
    EXPECT_LE(plan::edgeLimits(1 << 20, false).requests, 65535) << "the most that nginx takes";
}

TEST(ProxyLimits, AnEdgeComparesNumbersByAPattern) {
    for (const int limit : {9, 100, 32768, 39099}) {
        const testing::Matcher<std::string> above =
            testing::ContainsRegex(plan::nginx::numbersAbove(limit));
        for (const int count :
             {0, limit / 2, limit - 1, limit, limit + 1, limit + 91, 2 * limit, 10 * limit}) {
            EXPECT_EQ(above.Matches(std::to_string(count)), count > limit) << count << " " << limit;
        }
    }
}

TEST(ProxyLimits, ANearlyFullPodIsAWarningWithTheFieldToRaise) {
    const auto shop = withProxies();
    for (const std::string tier : {"loadBalancer", "cdn"}) {
        const char* reason = tier == "cdn" ? plan::kEdgeNearlyFull : plan::kBalancerNearlyFull;
        auto seen = plan_test::seenAfter(shop);
        const auto warningsAt = [&](const std::string& figure) {
            seen.answers[tier + "/usage/full"] = {200, R"({"maxConnections":100,)" + figure + "}"};
            const auto status = plan::planApp(shop, seen).status;
            const auto series =
                plan::fullProxySeries(api::fromJson<api::AppStatus>(status), reason);
            return series.empty() ? "" : status["warnings"].dump();
        };
        EXPECT_EQ(warningsAt(R"("connections":79)"), "");
        EXPECT_THAT(
            warningsAt(R"("connections":80)"),
            AllOf(HasSubstr("full uses 80 %"), HasSubstr(tier + ".resources.limits.memory")));
        EXPECT_THAT(warningsAt(R"("crowded":1)"), HasSubstr("full uses 80 %"));
        seen.countedLately["full"] = {{"refused", 1}};
        EXPECT_THAT(warningsAt(R"("connections":1)"), HasSubstr("full refuses requests"));
    }
}

}  // namespace
}  // namespace proxy_limits_test
