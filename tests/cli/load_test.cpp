// How readings become rates. tests/e2e/all_tiers/live_page_test.cpp reads real servers.
#include "cli/load/load.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/page/figures.h"

namespace load_test {
namespace {

using namespace cli::load;
using namespace std::chrono_literals;
using base::Json;

Values readingOf(const std::string& tier, const std::string& text) {
    const Json pod{{"metadata", {{"labels", {{"scalableapp.dev/tier", tier}}}}}};
    return sourceOf(pod).value().parse(text);
}

TEST(LoadSources, CountEachRequestOfHaproxyOnce) {
    EXPECT_EQ(readingOf("loadBalancer", R"(# HELP haproxy_frontend_http_responses_total Total 1
haproxy_frontend_http_responses_total{proxy="public",code="2xx"} 90
haproxy_frontend_http_responses_total{proxy="public",code="5xx"} 10
haproxy_frontend_http_responses_total{proxy="admin",code="2xx"} 5000
haproxy_backend_http_responses_total{proxy="retry",code="2xx"} 50
haproxy_backend_http_responses_total{proxy="region.peer",code="2xx"} 40
haproxy_backend_http_responses_total{proxy="bucket",code="5xx"} 30
haproxy_backend_http_responses_total{proxy="z1",code="2xx"} 50
haproxy_backend_http_responses_total{proxy="z2",code="5xx"} 4
haproxy_backend_response_time_average_seconds{proxy="z1"} 0.250000
haproxy_backend_response_time_average_seconds{proxy="z2"} 0.750000
haproxy_backend_response_time_average_seconds{proxy="z3"} NaN)"),
              (Values{{kRequests, 100},
                      {kErrors, 10},
                      {kWebRequests, 54},
                      {kWebErrors, 4},
                      {kWebSeconds, 0.5}}));
}

TEST(LoadSources, TakeAnErrorMessageForNoReading) {
    EXPECT_THAT(readingOf("cache", "NOAUTH Authentication required.\r\n"), testing::IsEmpty());
    EXPECT_THAT(readingOf("cdn", "<html>"), testing::IsEmpty());
    EXPECT_THAT(readingOf("loadBalancer", "<html>"), testing::IsEmpty());
}

TEST(Load, IsIncompleteUntilEachServerHasAnsweredOrFailed) {
    cli::load::Load load{.pods = {{.name = "pg-0", .tier = "database", .hasCounters = true}}};
    EXPECT_TRUE(cli::load::awaitsReadings(load));
    load.notMeasured["database"] = "forbidden";
    EXPECT_FALSE(cli::load::awaitsReadings(load));
}

TEST(LoadHistory, HasRatesAndMeansOverItsWindow) {
    const History::Time start;
    History history(5s);
    history.add(start, {{kRequests, 0}, {kWaiting, 90}});
    EXPECT_THAT(history.summary(start).perSecond, testing::IsEmpty());
    history.add(start + 2s, {{kRequests, 1000}, {kWaiting, 2}});
    history.add(start + 6s, {{kRequests, 1040}, {kWaiting, 4}});
    const auto summary = history.summary(start + 6s);
    EXPECT_EQ(summary.perSecond.at(kRequests), 10);
    EXPECT_EQ(summary.mean.at(kWaiting), 3);
    EXPECT_EQ(summary.last.at(kWaiting), 4);
}

TEST(LoadHistory, HasNoRateAcrossARestartAndNothingOfASilentPod) {
    const History::Time start;
    History history(60s);
    history.add(start, {{kRequests, 500}});
    history.add(start + 2s, {{kRequests, 3}});
    EXPECT_THAT(history.summary(start + 2s).perSecond, testing::IsEmpty());
    history.add(start + 4s, {{kRequests, 9}});
    EXPECT_EQ(history.summary(start + 4s).perSecond.at(kRequests), 3);
    EXPECT_THAT(history.summary(start + 20s).last, testing::IsEmpty());
}

TEST(PodCpu, IsShortAtItsLimitOrOnAFullNode) {
    auto pod = *base::parseJson(R"({"metadata": {"name": "p"}, "spec": {"nodeName": "n",
        "containers": [{"name": "web", "resources": {"requests": {"cpu": "100m"}}}]}})");
    Usage usage{.ofPod = {{"p", *base::parseJson(R"({"containers": [
        {"name": "sidecar", "usage": {"cpu": "2"}},
        {"name": "web", "usage": {"cpu": "400000000n", "memory": "1024Ki"}}]})")}}};
    const auto share = [&] { return podLoadOf(api::AppStatus(), pod, usage).cpuShare; };
    EXPECT_EQ(share(), std::nullopt);
    usage.cpuShareOfNode["n"] = 0.25;
    EXPECT_EQ(share(), 0.25);
    usage.cpuShareOfNode["n"] = 1;
    EXPECT_EQ(share(), 0.8) << "400m of the 500m from which a pod counts as busy";
    pod["spec"]["containers"][0]["resources"]["limits"]["cpu"] = "800m";
    EXPECT_EQ(share(), 0.5);
    EXPECT_EQ(podLoadOf(api::AppStatus(), pod, usage).memory, 1 << 20);
}

TEST(PodCpu, OfAProxyIsMeasuredAgainstItsThreads) {
    const auto pod = *base::parseJson(R"({
        "metadata": {"name": "p", "labels": {"scalableapp.dev/tier": "cache"}},
        "spec": {"containers": [{"name": "redis"},
                                {"name": "proxy", "resources": {"limits": {"cpu": "2"}}}]}})");
    const auto used =
        *base::parseJson(R"({"containers": [{"name": "proxy", "usage": {"cpu": "750m"}}]})");
    EXPECT_EQ(podLoadOf(api::AppStatus(), pod, {.ofPod = {{"p", used}}}).proxyCpuShare, 0.75);
}

TEST(PageFigures, CountAbandonedRequestsAndShowAFullProxy) {
    PodLoad pod{.name = "lb", .tier = "loadBalancer", .ready = true, .proxyCpuShare = 0.5};
    pod.counters.perSecond = {{kRequests, 100}, {kErrors, 4}, {kAbandoned, 70}};
    pod.counters.last = parseProxyUsage(R"({"connections": 900, "maxConnections": 1000})");
    EXPECT_THAT(base::dumpJson(
                    cli::page::tierFigures(Json::object(), api::AppStatus(), {}, pod.tier, {&pod})),
                testing::AllOf(testing::HasSubstr(R"("74 %","label":"errors")"),
                               testing::HasSubstr(R"("900","label":"clients","bad":true)"),
                               testing::HasSubstr(R"("50 %","label":"proxy CPU")")));
}

TEST(PageFigures, LeaveOutThePoolersEmptyTransactions) {
    const auto app = *base::parseJson(R"({"status": {
        "pooler": {"bound": true, "mode": "Transaction"},
        "sharding": {"shards": [{"transactionsPerSecond": 200}]}}})");
    PodLoad pod{.name = "pg", .tier = "database"};
    pod.counters.perSecond[kTransactions] = 200;
    auto status = api::statusIn<api::AppStatus>(app);
    EXPECT_EQ(cli::page::tierFigures(app, status, {}, pod.tier, {&pod})[0]["value"], "100");
    EXPECT_EQ(cli::page::podFigures(status, pod)[0]["value"], "100");
    pod.tier = "pooler";
    EXPECT_EQ(cli::page::podFigures(status, pod)[0]["value"], "200");
    correctShardRates(status);
    EXPECT_EQ(status.sharding->shards.at(0).transactionsPerSecond, 100);
}

}  // namespace
}  // namespace load_test
