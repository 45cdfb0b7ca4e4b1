// The canary's routing and counting in a real HAProxy, also behind a real nginx.
#include <gmock/gmock.h>

#include <set>

#include "plan/balancing.h"
#include "plan/edge.h"
#include "plan/loadbalancer/canary_share.h"
#include "plan/release/open_request.h"

namespace routing_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using plan::VisitorCounts;
using testing::HasSubstr;

constexpr const char* kBrowser = "Accept: text/html,*/*\r\n";

std::string cookie(int lot, int marks = 0, int test = 7) {
    return "Cookie: a=b; scalableapp-canary=" + std::to_string(test) + "." + std::to_string(lot) +
           "." + std::to_string(marks) + "\r\n";
}

std::string cookieFrom(const Answer& answer) {
    const auto line = answer.header("set-cookie");
    return "Cookie: " + line.substr(0, line.find(';')) + "\r\n";
}

plan::ShareReport reportOf(const Balancer& balancer) {
    const auto body = balancer.admin("/release").body;
    const auto report = plan::shareReportIn({.status = 200, .body = body});
    EXPECT_TRUE(report) << body;
    return report.value_or(plan::ShareReport{});
}

plan::CanaryShare shareFor(std::chrono::seconds time, int64_t test = 7) {
    const auto now = std::chrono::system_clock::now();
    return {.test = test,
            .percent = 25,
            .slowMilliseconds = 100,
            .slowFrom = now + 1h,
            .expiry = now + time};
}

void announce(const Balancer& balancer, const plan::CanaryShare& share = shareFor(1h)) {
    balancer.share(plan::shareText(share));
    ASSERT_TRUE(soon([&] {
        const auto report = reportOf(balancer);
        return report.test == share.test && report.percent == share.percent;
    })) << balancer.log();
}

// Each feature that changes the way of a request through HAProxy.
class CanaryInHaproxy : public Balancing, public testing::WithParamInterface<std::string> {
  protected:
    static plan::HaproxyModel withCanary() {
        auto out = model();
        out.canary = plan::HaproxyCanary{.pool = {.name = "canary", .service = "shop-canary.ns"}};
        if (GetParam() != "Plain") {
            out.resilience.retry = api::Retry{};
            out.resilience.retry->baseMilliseconds = GetParam() == "RetryAtOnce" ? 0 : 1;
        }
        if (GetParam() == "Everything") {
            out.algorithm = api::Algorithm::WeightedRoundRobin;
            out.resilience.bulkhead =
                api::Bulkhead{.maxConcurrentRequests = 100, .maxPendingRequests = 100};
            out.resilience.staticResponse = api::StaticResponse{.statusCode = 200, .body = "later"};
            out.requestLogs = true;
        }
        return out;
    }

    PodsByPool both() const { return {{"web", {&old_}}, {"canary", {&new_}}}; }

    static Answer visit(const Balancer& balancer, const std::string& headers,
                        const std::string& path = "/") {
        return ask(balancer.port(), {.path = path, .headers = headers});
    }

    Pod old_{"old"};
    Pod new_{"new"};
};

INSTANTIATE_TEST_SUITE_P(With, CanaryInHaproxy,
                         testing::Values("Plain", "RetryAtOnce", "Everything"),
                         [](const auto& one) { return one.param; });

TEST_P(CanaryInHaproxy, WithoutAShareNobodyGetsTheCanaryOrACookie) {
    EXPECT_EQ(haproxyRefuses(plan::haproxyConfig(withBreaker(withCanary()))), "");
    const Balancer balancer(withCanary(), both());
    const auto answer = visit(balancer, kBrowser + cookie(0) + "x-scalableapp-canary: new\r\n");
    EXPECT_EQ(answer.body, "old");
    EXPECT_EQ(answer.header("set-cookie"), "");
    EXPECT_EQ(reportOf(balancer).percent, 0);
    EXPECT_EQ(reportOf(balancer).servers, 1);
}

TEST_P(CanaryInHaproxy, AQuarterOfTheVisitorsGetItAndAllKeepTheirSide) {
    const Balancer balancer(withCanary(), both());
    announce(balancer);
    int64_t ofNew = 0;
    for (int i = 0; i < 300; ++i) {
        const auto first = visit(balancer, kBrowser);
        ofNew += first.body == "new" ? 1 : 0;
        const auto second = visit(balancer, kBrowser + cookieFrom(first));
        ASSERT_EQ(second.body, first.body) << first.head;
        ASSERT_EQ(second.header("set-cookie"), "");
        ASSERT_EQ(second.header("cache-control"), first.body == "new" ? "private, no-cache" : "");
    }
    EXPECT_NEAR(static_cast<double>(ofNew), 75, 40);
    EXPECT_EQ(reportOf(balancer).ofNew, VisitorCounts{.visitors = ofNew});
    EXPECT_EQ(reportOf(balancer).ofOld, VisitorCounts{.visitors = 300 - ofNew});
    EXPECT_NE(visit(balancer, "Accept: application/json\r\n").header("set-cookie"), "");
    EXPECT_EQ(visit(balancer, cookie(124)).body, "new");
    EXPECT_EQ(visit(balancer, cookie(125)).body, "old");
    for (const auto* pod : {&old_, &new_}) {
        EXPECT_EQ(pod->requests().back().header("x-scalableapp-canary"), "");
        EXPECT_THAT(pod->requests().back().headersNamed("x-forwarded-for"),
                    testing::ElementsAre("127.0.0.1"));
    }
}

TEST_P(CanaryInHaproxy, AVisitorFailsOnceOverAllBalancers) {
    const Balancer one(withCanary(), both());
    const Balancer other(withCanary(), both());
    announce(one);
    announce(other);
    new_.status = 500;
    const auto first = visit(one, cookie(3));
    EXPECT_EQ(first.status, 500);
    for (int i = 0; i < 5; ++i) {
        visit(one, cookie(3));  // as if sent before the first response arrived
        visit(other, cookieFrom(first));
    }
    EXPECT_EQ(reportOf(one).ofNew.failed, 1);
    EXPECT_EQ(reportOf(other).ofNew.failed, 0);
    new_.status = 0;
    visit(one, cookie(4));
    EXPECT_EQ(reportOf(one).ofNew.failed, 2) << "no response is a failure too";
    old_.status = 503;
    visit(one, cookie(99));
    EXPECT_EQ(reportOf(one).ofOld.failed, 1);
}

TEST_P(CanaryInHaproxy, AnotherTestDrawsNewLotsAndStartsAtZero) {
    const Balancer balancer(withCanary(), both());
    announce(balancer);
    new_.status = 500;
    visit(balancer, cookie(3));
    new_.status = 200;
    announce(balancer, shareFor(1h, 8));
    EXPECT_EQ(reportOf(balancer).ofNew, VisitorCounts{});
    for (const auto& stale : {cookie(3), std::string("Cookie: scalableapp-canary=8.x\"y.0\r\n")}) {
        EXPECT_THAT(visit(balancer, kBrowser + stale).header("set-cookie"),
                    testing::ContainsRegex("^scalableapp-canary=8[.][0-9]+[.]0; "));
    }
}

TEST_P(CanaryInHaproxy, AnErrorPinsNobodyAndTheCountsOutlastADraw) {
    const Balancer balancer(withCanary(), both());
    auto share = shareFor(1h);
    share.percent = 50;
    announce(balancer, share);
    new_.status = 500;
    Answer failed;
    ASSERT_TRUE(soon([&] {
        failed = visit(balancer, "");
        return failed.status == 500;
    }));
    EXPECT_EQ(visit(balancer, cookieFrom(failed)).body, "old");
    EXPECT_EQ(reportOf(balancer).ofDraw.ofNew, (VisitorCounts{.visitors = 1, .failed = 1}));
    share.draw = 12;
    share.percent = 100;
    announce(balancer, share);
    EXPECT_THAT(visit(balancer, cookieFrom(failed)).header("set-cookie"), HasSubstr("=12."));
    EXPECT_EQ(reportOf(balancer).ofDraw.ofNew.failed, 1);
    EXPECT_EQ(reportOf(balancer).ofNew.failed, 2);
}

TEST_P(CanaryInHaproxy, ProbesAreNoVisitorsAnd4xxCountsOnce) {
    const Balancer balancer(withCanary(), both());
    announce(balancer);
    EXPECT_EQ(visit(balancer, cookie(3) + "User-Agent: scalableapp-probe\r\n").body, "old");
    visit(balancer, "User-Agent: kube-probe/1.34\r\n");
    visit(balancer, "", "/healthz");
    new_.status = 400;
    EXPECT_THAT(visit(balancer, cookie(3)).header("set-cookie"), HasSubstr("=7.3.4;"));
    visit(balancer, cookie(3));
    visit(balancer, cookie(4, 4));
    new_.status = old_.status = 404;
    visit(balancer, cookie(5), "/favicon.ico");
    EXPECT_EQ(reportOf(balancer).ofNew, VisitorCounts{.rejected = 1});
    EXPECT_EQ(reportOf(balancer).ofOld, VisitorCounts{});
}

TEST_P(CanaryInHaproxy, CacheableResponsesOfNeitherReleaseSetTheCookie) {
    const auto serve = [](const auto& request, auto& reply) {
        reply.send(200, "", {{"Cache-Control", request.header("x-wanted")}});
    };
    const support::HttpStub oldPod(serve);
    const support::HttpStub newPod(serve);
    const Balancer balancer(withCanary(), {}, {oldPod.port()});
    balancer.tell("canary 127.0.0.1 " + std::to_string(newPod.port()) + " " +
                  std::to_string(std::time(nullptr)) + "\n");
    ASSERT_TRUE(soon([&] { return reportOf(balancer).servers == 1; }));
    for (const int percent : {0, 100}) {
        auto share = shareFor(1h);
        share.percent = percent;
        announce(balancer, share);
        const auto head = [&](const std::string& cacheControl, const char* more = "") {
            return visit(balancer, "x-wanted: " + cacheControl + "\r\n" + more).head;
        };
        EXPECT_THAT(head("immutable, max-age=60") + head("public"),
                    testing::Not(HasSubstr("scalableapp-canary")));
        EXPECT_THAT(head("max-age=60, private"), HasSubstr("set-cookie"));
        EXPECT_THAT(head("max-age=0"), HasSubstr("set-cookie"));
        EXPECT_THAT(head("public", kBrowser), HasSubstr("set-cookie"));
    }
    EXPECT_EQ(reportOf(balancer).ofDraw.ofNew.visitors, 3);
}

// Before 3.3, HAProxy does not notice that the client has left, and waits for the pod.
TEST_P(CanaryInHaproxy, AClientThatGivesUpFailsOnlyIfItsRequestWasSlow) {
    for (const bool slow : {false, true}) {
        auto bounded = withCanary();
        bounded.resilience.timeoutSeconds = slow ? 1 : 60;
        const Balancer balancer(bounded, both());
        auto share = shareFor(1h);
        share.percent = 100;
        share.slowMilliseconds = slow ? 1 : 60000;
        announce(balancer, share);
        new_.hold();
        {
            const int before = new_.hits();
            const OpenRequest request(balancer.port(), "");
            EXPECT_TRUE(soon([&] { return new_.hits() > before; }));
            std::this_thread::sleep_for(3ms);  // HAProxy's own clock decides
            EXPECT_TRUE(slow || reportOf(balancer).ofNew.waiting == 1);
        }
        if (!slow) {
            new_.release();
        }
        EXPECT_TRUE(soon([&] { return reportOf(balancer).ofNew.waiting == 0; }));
        EXPECT_EQ(reportOf(balancer).ofNew, (VisitorCounts{.visitors = 1, .failed = slow ? 1 : 0}));
        new_.release();
    }
}

TEST_P(CanaryInHaproxy, SlowVisitorsCountOnceAndOnlyAfterTheWarmUp) {
    const Balancer balancer(withCanary(), both());
    const auto slowVisit = [&] {
        new_.hold();
        auto answer = std::async(std::launch::async, [&] { return visit(balancer, cookie(3)); });
        EXPECT_TRUE(soon([&] { return new_.atOnce() == 1; }));
        std::this_thread::sleep_for(150ms);  // HAProxy's own clock decides
        new_.release();
        return answer.get();
    };
    announce(balancer);
    slowVisit();
    EXPECT_EQ(reportOf(balancer).ofNew.slow, 0);
    auto warm = shareFor(1h);
    warm.percent = 26;
    warm.slowFrom -= 2h;
    announce(balancer, warm);
    EXPECT_THAT(slowVisit().header("set-cookie"), HasSubstr("=7.3.2;"));
    slowVisit();
    EXPECT_EQ(reportOf(balancer).ofNew, VisitorCounts{.slow = 1});
}

TEST_P(CanaryInHaproxy, TheShareExpiresAndTheCountsStay) {
    const Balancer balancer(withCanary(), both());
    announce(balancer);
    new_.status = 500;
    EXPECT_EQ(visit(balancer, cookie(3)).body, "new");
    balancer.share(plan::shareText(shareFor(1s)));
    ASSERT_TRUE(soon([&] { return reportOf(balancer).percent == 0; }));
    EXPECT_EQ(visit(balancer, cookie(3)).body, "old");
    EXPECT_EQ(reportOf(balancer).ofNew.failed, 1);
}

TEST_P(CanaryInHaproxy, WithoutACanaryPodAllGetTheOldReleaseAndNobodyIsCounted) {
    const Balancer balancer(withCanary(), {{"web", {&old_}}});
    announce(balancer);
    EXPECT_EQ(visit(balancer, cookie(3)).body, "old");
    visit(balancer, kBrowser);
    EXPECT_EQ(reportOf(balancer).ofOld, VisitorCounts{});
    // A pod is used before DNS has it.
    balancer.tell(line(new_, 0s, "canary"));
    EXPECT_TRUE(soon([&] { return visit(balancer, cookie(3)).body == "new"; }));
}

TEST_P(CanaryInHaproxy, AMissingStaticFileComesFromTheOtherRelease) {
    const Balancer balancer(withCanary(), both());
    announce(balancer);
    EXPECT_EQ(visit(balancer, cookie(3), "/a.js").body, "new");
    EXPECT_EQ(visit(balancer, cookie(99), "/a.js").body, "old");
    new_.status = 404;
    // More than a retry budget would allow.
    for (int i = 0; i < 40; ++i) {
        ASSERT_EQ(visit(balancer, cookie(3), "/a.CSS?v=1").body, "old") << i;
    }
    EXPECT_EQ(visit(balancer, cookie(3), "/page").status, 404);
    new_.status = 200;
    old_.status = 404;
    EXPECT_EQ(visit(balancer, cookie(99), "/a.js").body, "new");
    EXPECT_EQ(new_.requests().back().header("x-scalableapp-canary"), "");
    EXPECT_THAT(new_.requests().back().headersNamed("x-forwarded-for"),
                testing::ElementsAre("127.0.0.1"));
    for (const int status : {404, 500}) {
        new_.status = status;
        EXPECT_EQ(visit(balancer, cookie(99), "/a.js").status, 404);
    }
    EXPECT_EQ(reportOf(balancer).ofOld.failed, 0);
}

TEST_P(CanaryInHaproxy, ABrokenCanaryDoesNotOpenTheBreaker) {
    const Balancer balancer(withBreaker(withCanary()), both());
    announce(balancer);
    new_.status = 500;
    for (int i = 0; i < 20; ++i) {
        EXPECT_EQ(visit(balancer, cookie(i)).status, 500);
    }
    EXPECT_EQ(visit(balancer, cookie(99)).body, "old");
    old_.status = 500;
    for (int i = 0; i < 20; ++i) {
        visit(balancer, cookie(99));
    }
    EXPECT_TRUE(balancer.circuitBecomes(2));
}

TEST_P(CanaryInHaproxy, EdgesCacheOnlyTheOldReleaseAndFindTheNewOnesScripts) {
    if (nginxBinary().empty()) {
        GTEST_SKIP() << "nginx is not installed (tests/setup/install test)";
    }
    const Balancer balancer(withCanary(), both());
    announce(balancer);
    plan::NginxModel cached{.app = "shop", .webHost = "127.0.0.1", .marksSharedRequests = true};
    cached.cdn.paths = {{.match = "/static/*", .ttlSeconds = 600, .cacheKey = {}}};
    const EdgeProcess edge(cached, balancer.port());
    for (int i = 0; i < 30; ++i) {
        const auto path = "/static/page" + std::to_string(i);
        ASSERT_EQ(edge.get(path, kBrowser).body, "old");
        ASSERT_EQ(edge.get(path, kBrowser + cookie(3)).header("X-Cache"), "HIT");
    }
    EXPECT_EQ(edge.admin("/origin/0").status, 200);
    EXPECT_EQ(reportOf(balancer).ofOld.visitors + reportOf(balancer).ofNew.visitors, 0);
    EXPECT_EQ(old_.requests().back().header("x-edge-shared"), "");
    EXPECT_EQ(edge.get("/", cookie(3)).body, "new");
    old_.status = 404;
    for (const auto& headers : {cookie(3), std::string(), std::string()}) {
        const auto script = edge.get("/static/new.js", headers);
        EXPECT_EQ(script.body, "new");
        EXPECT_NE(script.header("X-Cache"), "HIT");
    }
}

}  // namespace
}  // namespace routing_test
