// GET /load of a real HAProxy.
#include "plan/overload/queueing.h"

namespace load_test {
namespace {

using namespace plan_test;
using plan::LoadReport;

class LoadInHaproxy : public Queueing {
  protected:
    static plan::HaproxyModel byArrival(int64_t slots) {
        auto out = queueing();
        out.resilience.bulkhead = api::Bulkhead{.maxConcurrentRequests = slots};
        return out;
    }

    static bool reports(const Balancer& balancer, const LoadReport& expected) {
        return soon([&] { return loadOf(balancer) == expected; });
    }
};

INSTANTIATE_TEST_SUITE_P(With, LoadInHaproxy, everyWay(), nameOfWay);

TEST_P(LoadInHaproxy, RequestsCountOnceAndWebSocketsNever) {
    const Balancer balancer(byArrival(3), busyPod());
    EXPECT_EQ(loadOf(balancer), LoadReport{});
    send(balancer.port(), {.headers = "Upgrade: WebSocket\r\nConnection: upgrade\r\n"
                                      "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"});
    ASSERT_TRUE(soon([&] { return pod(0).atOnce() == 1; }));
    EXPECT_EQ(loadOf(balancer), LoadReport{});
    for (int i = 0; i < 5; ++i) {
        enter(balancer, {});
    }
    EXPECT_TRUE(reports(balancer, {.inFlight = 2, .queued = 3})) << balancer.admin("/load").body;
    pod(0).release();
    EXPECT_TRUE(reports(balancer, {}));
}

TEST_P(LoadInHaproxy, RejectedAndFailedRequestsArriveButAreNotServed) {
    auto tight = byArrival(1);
    tight.resilience.bulkhead.value().maxPendingRequests = 0;
    const Balancer balancer(tight, {{"web", pods(1)}});
    const auto totals = [&] {
        const auto both = plan::requestTotalsIn({200, balancer.admin("/load").body}).value();
        return std::to_string(both.arrived) + " " + std::to_string(both.served);
    };
    EXPECT_EQ(totals(), "0 0");
    pod(0).hold();
    const auto first = begin(balancer);
    ASSERT_TRUE(soon([&] { return pod(0).atOnce() == 1; }));
    balancer.get("/");
    EXPECT_EQ(totals(), "2 0");
    pod(0).release();
    first.wait();
    EXPECT_EQ(totals(), "2 1");
    pod(0).status = 500;
    balancer.get("/");
    EXPECT_EQ(totals(), "3 1");
}

TEST_P(LoadInHaproxy, HealthChecksDoNotCount) {
    auto checked = byArrival(3);
    checked.healthPath = "/up?deep=1";
    const Balancer balancer(checked, {{"web", pods(1)}});
    pod(0).hold();
    send(balancer.port(), {.path = "/up"});
    ASSERT_TRUE(soon([&] {
        return std::ranges::any_of(pod(0).requests(),
                                   [](const auto& one) { return one.target == "/up"; });
    }));
    EXPECT_EQ(loadOf(balancer), LoadReport{});
}

TEST_P(LoadInHaproxy, TheCanarysRequestsCount) {
    auto released = byArrival(1);
    released.canary = canary();
    const Balancer balancer(released, {{"canary", pods(1)}, {"web", pods(1)}});
    sendAllToCanary(balancer);
    pod(0).hold();
    for (const char* path : {"/", "/a.png", "/b.png"}) {
        enter(balancer, {.path = path});
    }
    EXPECT_TRUE(reports(balancer, {.inFlight = 1, .queued = 2})) << balancer.admin("/load").body;
}

TEST_P(LoadInHaproxy, AnOpenBreakerIsReported) {
    auto unlimited = withBreaker(queueing());
    unlimited.resilience.bulkhead.reset();
    const Balancer balancer(unlimited, {{"web", pods(1)}});
    EXPECT_FALSE(loadOf(balancer).breakerOpen);
    pod(0).status = 500;
    for (int i = 0; i < 12; ++i) {
        balancer.get("/");
    }
    EXPECT_TRUE(reports(balancer, {.breakerOpen = true}));
}

TEST(LoadReport, OtherAnswersAreNone) {
    for (const char* body : {"", "<html>", "[]", R"({"inFlight":1})"}) {
        EXPECT_FALSE(plan::loadReportIn({200, body})) << body;
    }
}

}  // namespace
}  // namespace load_test
