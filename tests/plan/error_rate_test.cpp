// The condition `HighErrorRate`: HAProxy's counts, the decision, and what the plugin shows.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/advice/advice.h"
#include "cli/page/state.h"
#include "cli/status/status_view.h"
#include "plan/balancing.h"
#include "plan/loadbalancer/errors.h"
#include "plan/loadbalancer/hang.h"
#include "plan/objects.h"

namespace error_rate_test {
namespace {

using namespace std::chrono_literals;
using base::Json;
using plan_test::Balancing;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

Json balancerPod() {
    auto pod = plan_test::edgePod("lb");
    pod["metadata"]["labels"]["scalableapp.dev/tier"] = "loadBalancer";
    pod["status"]["podIP"] = "127.0.0.1";
    return pod;
}

TEST_F(Balancing, ResponsesAndErrorsAreCountedOnce) {
    auto retrying = model();
    retrying.resilience.retry.emplace();
    const plan_test::Balancer balancer(retrying, {{"web", pods(1)}});
    for (const int status : {200, 200, 404, 500, 503}) {
        pod(0).status = status;
        ASSERT_EQ(balancer.get("/").status, status);
    }
    plan::Observed seen{.children = {}, .now = {}};
    auto& report = seen.answers["loadBalancer/usage/lb"];
    EXPECT_TRUE(plan_test::soon([&] {
        report = {200, balancer.admin("/usage").body};
        auto counts = plan::responseCounts(seen)["lb"];
        return counts["answered"] == 3 && counts["failed"] == 2;
    })) << report.body;
}

class ErrorRate : public testing::Test {
  protected:
    ErrorRate() {
        seen_.children.push_back(balancerPod());
        seen_.answers["loadBalancer/usage/lb"] = {200, R"({"maxConnections":9})"};
    }

    // Plans every five seconds with these recent counts. Returns the condition's reason at the end.
    std::string during(std::chrono::seconds time, int64_t errors, int64_t responses) {
        seen_.countedLately["lb"]["answered"] = responses - errors;
        seen_.countedLately["lb"]["failed"] = errors;
        for (const auto end = seen_.now + time; seen_.now < end;) {
            seen_.now += 5s;
            last_ = plan::planApp(shop_, seen_);
            if (!releases_.is_null()) {
                last_.status["web"]["releases"] = releases_;
            }
            plan_test::remember(shop_, last_);
            shop_.remember(last_.status);
            for (const auto& event : last_.events) {
                if (event.action == "Balance") {
                    events_.push_back(event.reason);
                }
            }
        }
        const auto* condition = plan_test::condition(last_, "HighErrorRate");
        return condition == nullptr ? "" : condition->reason;
    }

    void released(std::chrono::seconds ago) {
        const auto time = base::formatTime(seen_.now - ago);
        releases_ = Json::array({{{"number", 6}, {"outcome", "Released"}},
                                 {{"number", 7},
                                  {"image", "shop:7"},
                                  {"outcome", "Released"},
                                  {"startedAt", time},
                                  {"finishedAt", time}}});
    }

    api::ScalableApp shop_ =
        plan_test::app(R"({"image":"shop:1"})", R"({"loadBalancer":{"algorithm":"RoundRobin"}})");
    plan::Observed seen_ = plan_test::seenAfter(shop_);
    plan::Plan last_;
    Json releases_;
    std::vector<std::string> events_;
};

TEST_F(ErrorRate, StrayErrorsAndAFailoverAreNotReported) {
    EXPECT_EQ(during(120s, 2, 4), "");
    EXPECT_EQ(during(120s, 40, 1000), "");
    EXPECT_EQ(during(35s, 700, 1000), "");
    EXPECT_EQ(during(5s, 0, 1000), "");
    EXPECT_EQ(during(35s, 700, 1000), "");
    EXPECT_THAT(events_, ElementsAre());
}

TEST_F(ErrorRate, LastingErrorsAreAConditionUntilTheyEndAndLeaveReadyAlone) {
    during(5s, 0, 100);
    const auto ready = plan_test::condition(last_, "Ready")->message;
    const auto since = base::formatTime(seen_.now + 5s);
    EXPECT_EQ(during(45s, 77, 100), "ServerErrors");
    EXPECT_THAT(plan_test::condition(last_, "HighErrorRate")->message,
                AllOf(HasSubstr("77 %"), HasSubstr(since)));
    EXPECT_EQ(plan_test::condition(last_, "Ready")->message, ready);
    EXPECT_LE(last_.requeueAfter.value(), 10s);
    EXPECT_EQ(during(30s, 0, 0), "ServerErrors") << "a restarted operator has no counts yet";
    EXPECT_EQ(during(5s, 0, 100), "");
    EXPECT_THAT(events_, ElementsAre("HighErrorRate", "ErrorRateNormal"));
}

TEST_F(ErrorRate, AbandonedRequestsAreErrorsOfAnOverload) {
    seen_.answers["loadBalancer/usage/lb"] = {200, R"({"maxConnections":9,"abandoned":74})"};
    seen_.countedLately = plan::responseCounts(seen_);
    EXPECT_EQ(during(45s, 74, 100), "PodsOverloaded");
    EXPECT_THAT(plan_test::condition(last_, "HighErrorRate")->message,
                HasSubstr("74 % of the requests get a 5xx status or are abandoned"));
}

TEST_F(ErrorRate, StaticResponsesAreErrorsWhateverTheirStatus) {
    seen_.answers["loadBalancer/usage/lb"] = {
        200, R"({"maxConnections":9,"timed":100,"slow":100,"static":90})"};
    seen_.countedLately = plan::responseCounts(seen_);
    EXPECT_EQ(during(45s, 90, 100), "ServerErrors");
    EXPECT_THAT(plan_test::condition(last_, "HighErrorRate")->message,
                HasSubstr("90 % of the requests get a 5xx status or the static response"));
}

TEST_F(ErrorRate, AnOverloadIsBlamedOnlyForMostOfTheErrors) {
    seen_.countedLately["lb"] = {{"shed", 10}};
    EXPECT_EQ(during(45s, 50, 100), "ServerErrors");
    EXPECT_EQ(during(5s, 12, 100), "PodsOverloaded");
}

TEST_F(ErrorRate, ProbesHideNoErrorsAndAreNone) {
    seen_.countedLately["lb"] = {{"probes", 97}};
    EXPECT_EQ(during(45s, 3, 3), "ServerErrors");
    EXPECT_THAT(plan_test::condition(last_, "HighErrorRate")->message, HasSubstr("100 % of"));
    seen_.countedLately["lb"] = {{"probes", 99}};
    EXPECT_EQ(during(5s, 0, 1), "");
}

TEST_F(ErrorRate, TheBucketHidesNoErrorsAndAddsNone) {
    seen_.countedLately["lb"] = {{"bucketFailed", 50}};
    EXPECT_EQ(during(45s, 50, 59), "");
    seen_.countedLately["lb"] = {{"bucketAnswered", 990}};
    EXPECT_EQ(during(45s, 9, 999), "ServerErrors");
}

TEST_F(ErrorRate, ClientsThatLeaveAreNoOverloadWithoutItsSigns) {
    seen_.countedLately["lb"] = {{"abandoned", 80}, {"leftLate", 80}};
    EXPECT_EQ(during(45s, 80, 100), "RequestsHang");
    EXPECT_THAT(plan::hangMetric().values(api::fromJson<api::AppStatus>(last_.status)),
                ElementsAre())
        << "some are answered";
}

// The ages are in seconds: of the last answer, of the first and last arrival, and of the last end.
plan::PodAnswer usageWithHang(int64_t answered, int64_t first, int64_t last, int64_t end,
                              int64_t weight = 10) {
    constexpr int64_t kNow = 1'800'000'000'000;
    const auto at = [](int64_t age) { return kNow - 1000 * age; };
    return {
        200,
        base::dumpJson(
            {{"maxConnections", 9},
             {"answered", 7},
             {"now", kNow},
             {"answeredAt", at(answered)},
             {"hung",
              {{"weight", weight}, {"first", at(first)}, {"last", at(last)}, {"end", at(end)}}}})};
}

TEST_F(ErrorRate, AHangIsReportedWithoutARateUntilAPodAnswers) {
    seen_.answers["loadBalancer/usage/lb"] = usageWithHang(900, 70, 20, 5);
    EXPECT_EQ(during(5s, 0, 0), "");
    EXPECT_LE(last_.requeueAfter.value(), 5s);
    seen_.answers["loadBalancer/usage/lb"] = usageWithHang(905, 75, 25, 10);
    EXPECT_EQ(during(5s, 0, 0), "RequestsHang");
    EXPECT_THAT(plan_test::condition(last_, "HighErrorRate")->message,
                HasSubstr(base::formatTime(seen_.now - 75s)));
    EXPECT_THAT(plan::hangMetric().values(api::fromJson<api::AppStatus>(last_.status)),
                ElementsAre(testing::Pair("", 1)));
    seen_.answers["loadBalancer/usage/lb"] = usageWithHang(0, 80, 30, 15);
    EXPECT_EQ(during(5s, 0, 1), "");
    EXPECT_THAT(plan::hangMetric().values(api::fromJson<api::AppStatus>(last_.status)),
                ElementsAre());
}

bool hangIsOutage(const std::vector<plan::PodAnswer>& balancers) {
    plan::Observed seen{.children = {}, .now = {}};
    for (const auto& answer : balancers) {
        seen.answers["loadBalancer/usage/lb" + std::to_string(seen.answers.size())] = answer;
    }
    const auto hang = plan::hangOf(seen);
    return hang && hang->isOutage;
}

TEST(Hang, IsAnOutageOnlyIfNothingHarmlessExplainsIt) {
    EXPECT_TRUE(hangIsOutage({usageWithHang(76, 75, 10, 0)})) << "visitors leave after 10 s";
    EXPECT_TRUE(hangIsOutage({usageWithHang(76, 75, 60, 0)})) << "they wait for the timeout";
    EXPECT_TRUE(hangIsOutage({usageWithHang(99, 75, 75, 60, 5), usageWithHang(90, 15, 15, 0, 5)}))
        << "one visitor a minute, at two balancers";
    EXPECT_FALSE(hangIsOutage({usageWithHang(300, 299, 20, 0, 9)})) << "a few cancelled polls";
    EXPECT_FALSE(hangIsOutage({usageWithHang(300, 299, 299, 200)})) << "one slow export";
    EXPECT_FALSE(hangIsOutage({usageWithHang(300, 299, 298, 200)})) << "the last long polls";
    EXPECT_FALSE(hangIsOutage({usageWithHang(300, 299, 260, 245)})) << "a failover, then nobody";
    EXPECT_FALSE(hangIsOutage({usageWithHang(300, 299, 20, 0), usageWithHang(30, 500, 400, 390)}))
        << "another balancer got an answer in between";
    EXPECT_FALSE(hangIsOutage({usageWithHang(999, 900, 700, 690)})) << "nobody has come since";
}

// The ages are in seconds: of the visitor, of the last check, and of the last that was served.
plan::PodAnswer withHomeChecks(plan::PodAnswer usage, int64_t checks, int64_t visitor,
                               int64_t checked, int64_t served = 9000) {
    auto report = base::parseJson(usage.body).value();
    const auto at = [now = report["now"].get<int64_t>()](int64_t age) { return now - 1000 * age; };
    report["home"] = {{"waiterAt", at(visitor)},
                      {"checks", checks},
                      {"checkedAt", at(checked)},
                      {"servedAt", at(served)}};
    usage.body = base::dumpJson(report);
    return usage;
}

TEST(Hang, OneVisitorWhoStillWaitsIsEnoughIfTheHomePageHangsToo) {
    const auto idle = usageWithHang(900, 0, 0, 0, 0);
    EXPECT_TRUE(hangIsOutage({withHomeChecks(idle, 3, 75, 15)}));
    EXPECT_TRUE(hangIsOutage({withHomeChecks(idle, 40, 850, 1)})) << "and nobody has come since";
    EXPECT_TRUE(hangIsOutage({withHomeChecks(idle, 4, 80, 5), withHomeChecks(idle, 1, 15, 5)}));
    EXPECT_FALSE(hangIsOutage({withHomeChecks(idle, 3, 74, 15)}));
    EXPECT_FALSE(hangIsOutage({withHomeChecks(idle, 3, 300, 1)})) << "the third may be answered";
    EXPECT_FALSE(hangIsOutage({withHomeChecks(idle, 0, 300, 400)})) << "nothing was checked";
    EXPECT_FALSE(hangIsOutage({withHomeChecks(idle, 5, 800, 600)})) << "the checks are old";
    EXPECT_FALSE(hangIsOutage({withHomeChecks(idle, 5, 950, 15)})) << "a pod has answered since";
    EXPECT_FALSE(hangIsOutage({withHomeChecks(idle, 5, 99, 15), usageWithHang(30, 0, 0, 0, 0)}))
        << "another balancer got an answer";
    EXPECT_FALSE(hangIsOutage({withHomeChecks(idle, 5, 99, 15), withHomeChecks(idle, 0, 1, 9, 9)}))
        << "another balancer got the home page";
}

TEST(Hang, TwoCancelledExportsAreNoneWhileTheHomePageIsServed) {
    EXPECT_FALSE(hangIsOutage({withHomeChecks(usageWithHang(99, 90, 30, 0), 1, 9000, 20, 20)}));
    EXPECT_TRUE(hangIsOutage({withHomeChecks(usageWithHang(99, 90, 30, 0, 15), 1, 9000, 20, 20)}));
    EXPECT_TRUE(hangIsOutage({withHomeChecks(usageWithHang(99, 90, 30, 0), 1, 9000, 95, 95)}))
        << "it was served before";
}

TEST_F(ErrorRate, SlowResponsesAreNoErrors) {
    seen_.countedLately["lb"] = {{"timed", 100}, {"slow", 100}};
    EXPECT_EQ(during(45s, 0, 100), "");
}

TEST_F(ErrorRate, EndsWhenNobodyAsksAnyMore) {
    EXPECT_EQ(during(45s, 9, 9), "ServerErrors");
    EXPECT_EQ(during(65s, 0, 0), "");
}

TEST_F(ErrorRate, AnOldReleaseIsNotBlamed) {
    released(1h);
    EXPECT_EQ(during(45s, 77, 100), "ServerErrors");
}

TEST_F(ErrorRate, OneFailingPodIsBlamedBeforeTheRelease) {
    released(60s);
    (*plan_test::find(seen_, "Pod", "shop-web-1-0"))["status"]["podIP"] = "10.0.0.1";
    seen_.answers["loadBalancer/outliers/lb"] = {200, "suspect 10.0.0.1:8080 failing"};
    EXPECT_EQ(during(45s, 50, 100), "ErrorsFromPod");
    EXPECT_THAT(plan_test::condition(last_, "HighErrorRate")->message, HasSubstr("shop-web-1-0"));
}

TEST_F(ErrorRate, AMaintenancePageIsNoError) {
    auto inMaintenance = shop_;
    inMaintenance.maintenance.enabled = true;
    auto planned = plan_test::seenAfter(inMaintenance);
    const auto& pod = (*plan_test::find(planned, "Deployment", "shop-lb"))["spec"]["template"];
    (*plan_test::find(seen_, "Pod", "lb"))["metadata"]["annotations"] =
        pod["metadata"]["annotations"];
    EXPECT_EQ(during(45s, 100, 100), "");
}

TEST_F(ErrorRate, AFailedDatabaseIsBlamedUnlessTheReleaseCameLater) {
    released(60s);
    during(45s, 77, 100);
    const auto withFaultSince = [&](std::chrono::seconds ago) {
        api::removeCondition(shop_.status.conditions, "DatabaseReady");
        shop_.status.conditions.push_back(
            {.type = "DatabaseReady",
             .status = api::kFalse,
             .reason = "NoPrimary",
             .message = "database: NoPrimary",
             .lastTransitionTime = base::formatTime(seen_.now - ago)});
        return during(5s, 77, 100);
    };
    EXPECT_EQ(withFaultSince(30s), "ErrorsFromDependency");
    EXPECT_EQ(withFaultSince(1h), "ErrorsAfterRelease");
}

TEST_F(ErrorRate, StatusAdviceAndThePageLeadWithTheReleaseBefore) {
    released(60s);
    EXPECT_EQ(during(45s, 77, 100), "ErrorsAfterRelease");
    const Json app{{"metadata", {{"name", "shop"}, {"namespace", "ns"}}},
                   {"spec", {{"web", {{"image", "shop:7"}}}}},
                   {"status", last_.status}};
    const auto view = cli::viewOf(app, {});
    const auto leads = AllOf(HasSubstr("77 %"), HasSubstr("release 7 (shop:7)"),
                             HasSubstr("kubectl scalableapp release rollback shop -n ns"));
    const auto firstLines = [](const std::string& text) { return text.substr(0, 400); };
    EXPECT_THAT(firstLines(cli::text(view, seen_.now, false)), leads);
    EXPECT_THAT(firstLines(cli::advice::text({.view = view})), leads);
    const auto page = cli::page::stateOf({app, {}, view}, {}, {}, seen_.now);
    EXPECT_EQ(page["verdict"], "Requests fail");
    EXPECT_THAT(base::textAt(page, "/cause") + base::textAt(page, "/remedy"), leads);
}

}  // namespace
}  // namespace error_rate_test
