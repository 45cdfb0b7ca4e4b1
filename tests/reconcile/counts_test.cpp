// What edges count becomes metrics, and what came lately says why they give out old answers.
#include "reconcile/counts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/json.h"

namespace {

using namespace std::chrono_literals;
using plan::Counts;
using testing::HasSubstr;
using testing::Not;

const kube::ObjectKey kCounted{"ns", "shop"};

class CountTracker : public testing::Test {
  protected:
    CountTracker() { app.cdn.emplace(); }

    // A look at this time, with the answers of these pods.
    std::map<std::string, Counts> look(std::chrono::seconds at,
                                       const std::map<std::string, Counts>& tallies) {
        plan::Observed seen{.children = {}, .now = base::WallTime{} + at};
        for (const auto& [pod, counts] : tallies) {
            auto files = base::Json::array();
            for (const auto& [name, count] : counts) {
                files.push_back({{"name", name}, {"type", "file"}, {"size", count}});
            }
            seen.answers["cdn/tally/" + pod] = {200, base::dumpJson(files)};
        }
        return book.record(kCounted, app, seen);
    }

    api::ScalableApp app;
    runtime::Metrics metrics;
    reconcile::CountTracker book{metrics};
};

TEST_F(CountTracker, WhatIsNewGoesIntoTheMetrics) {
    look(0s, {{"a", {{"hit", 10}, {"stale", 1}}}, {"b", {{"hit", 5}}}});
    look(1s, {{"a", {{"hit", 12}, {"fetched", 3}, {"failed", 1}}}});
    look(2s, {});
    // "b" was silent and has restarted since.
    look(3s, {{"a", {{"hit", 12}, {"fetched", 3}, {"failed", 1}}}, {"b", {{"hit", 2}}}});
    auto text = metrics.text();
    EXPECT_THAT(text,
                HasSubstr(R"(cdn_responses_total{cache="hit",name="shop",namespace="ns"} 19)"));
    EXPECT_THAT(text,
                HasSubstr(R"(cdn_responses_total{cache="stale",name="shop",namespace="ns"} 1)"));
    EXPECT_THAT(text,
                HasSubstr(R"(cdn_fetches_total{name="shop",namespace="ns",result="failed"} 1)"));
    EXPECT_THAT(text, HasSubstr(R"(cdn_fetches_total{name="shop",namespace="ns",result="ok"} 2)"));
}

TEST_F(CountTracker, OnlyTheStartAndTheEndOfManyErrorsNeedAReconcile) {
    const auto counted = [&](std::chrono::seconds at, const std::string& pod, int good, int bad) {
        const base::Json report{{"maxConnections", 9}, {"answered", good}, {"failed", bad}};
        return book.add(kCounted,
                        {.id = "loadBalancer/usage/" + pod, .path = "", .tier = "loadBalancer"},
                        {200, base::dumpJson(report)}, base::WallTime{} + at);
    };
    EXPECT_FALSE(counted(0s, "a", 0, 500)) << "errors from before the first reading";
    EXPECT_FALSE(counted(5s, "a", 1000, 504));
    EXPECT_FALSE(counted(10s, "a", 1000, 504));
    EXPECT_FALSE(counted(20s, "a", 1000, 506));
    EXPECT_FALSE(counted(20s, "b", 0, 0));
    EXPECT_TRUE(counted(25s, "b", 0, 2)) << "the balancers count together";
    EXPECT_FALSE(counted(26s, "b", 0, 9));
    EXPECT_TRUE(counted(60s, "a", 2000, 506)) << "b has not answered for long";
}

TEST_F(CountTracker, TheTimedResponsesOfABalancerAreExported) {
    const auto reports = [&](const std::string& pod, const std::string& counts) {
        book.add(kCounted, {.id = "loadBalancer/usage/" + pod, .path = "", .tier = "loadBalancer"},
                 {200, R"({"maxConnections":9,"abandoned":0)" + counts + "}"}, {});
        return metrics.text();
    };
    const std::string labels = R"({name="shop",namespace="ns"} )";
    reports("lb", R"(,"timed":5,"slow":1,"static":0)");
    const auto text = reports("lb", R"(,"timed":9,"slow":3,"static":0)");
    EXPECT_THAT(text, HasSubstr("scalableapp_abandoned_requests_total" + labels + "0"));
    EXPECT_THAT(text, HasSubstr("scalableapp_timed_responses_total" + labels + "9"));
    EXPECT_THAT(text, HasSubstr("scalableapp_slow_responses_total" + labels + "3"));
    EXPECT_THAT(text, HasSubstr("scalableapp_static_responses_total" + labels + "0"));
}

TEST_F(CountTracker, AnAnswerBetweenReconcilesGoesIntoTheMetrics) {
    const plan::PodRequest poll{.id = "cdn/tally/edge-1", .path = "/tally/", .tier = "cdn"};
    for (const char* hits : {"3", "10"}) {
        book.add({"ns", "shop"}, poll,
                 {200, std::string(R"([{"name":"hit","size":)") + hits + "}]"}, {});
    }
    EXPECT_THAT(metrics.text(), testing::ContainsRegex("\"hit\"[^ ]* 10\n"));
}

TEST_F(CountTracker, AnAppThatIsGoneOrHasNoEdgesHasNoSuchMetrics) {
    look(0s, {{"a", {{"hit", 1}}}});
    book.forget(kCounted);
    EXPECT_THAT(metrics.text(), Not(HasSubstr("cdn_responses_total{")));
    look(1s, {{"a", {{"hit", 1}}}});
    EXPECT_THAT(metrics.text(), HasSubstr("cdn_responses_total{"));
    app.cdn.reset();
    look(2s, {});
    EXPECT_THAT(metrics.text(), Not(HasSubstr("cdn_responses_total{")));
}

TEST_F(CountTracker, LatelyIsTenToTwentySeconds) {
    auto stale = [&](std::chrono::seconds at, int64_t count) {
        return look(at, {{"a", {{"stale", count}}}})["a"]["stale"];
    };
    EXPECT_EQ(stale(0s, 5), 0) << "before it was first asked";
    EXPECT_EQ(stale(1s, 7), 2);
    EXPECT_EQ(stale(12s, 7), 2) << "still within the window";
    stale(24s, 7);
    EXPECT_EQ(stale(40s, 7), 0) << "long ago";
}

}  // namespace
