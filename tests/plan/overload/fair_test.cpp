// `bulkhead.order: Fair` in a real HAProxy, also behind a real nginx.
#include <algorithm>
#include <thread>

#include "plan/edge.h"
#include "plan/overload/queueing.h"
#include "support/overload_scene.h"

namespace fair_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;

std::string client(int number) {
    return "127.0.1." + std::to_string(number);
}

std::string forwardedFor(const std::string& addresses) {
    return "X-Forwarded-For: " + addresses + "\r\n";
}

class FairInHaproxy : public Queueing {};

INSTANTIATE_TEST_SUITE_P(With, FairInHaproxy, everyWay(), nameOfWay);

TEST_P(FairInHaproxy, KnownAndLightClientsGoFirst) {
    EXPECT_EQ(haproxyRefuses(plan::haproxyConfig(withBreaker(queueing()))), "");
    const Balancer balancer(queueing(), busyPod());
    enter(balancer, {.path = "/running", .from = client(1)});
    enter(balancer, {.path = "/second-of-a-crawler",
                     .from = client(1),
                     .headers = "x-scalableapp-rank: 0\r\nX-Edge-First: yes\r\n"});
    enter(balancer, {.path = "/canary-cookie",
                     .from = client(2),
                     .headers = "Cookie: scalableapp-canary=1.2.0\r\n"});
    enter(balancer, {.path = "/cookie",
                     .from = client(3),
                     .headers = "Cookie: scalableapp-canary=1.2.0; session=1\r\n"});
    enter(balancer, {.path = "/second-of-a-visitor", .from = client(3), .headers = kKnown});
    enter(balancer,
          {.path = "/token", .from = client(4), .headers = "Authorization: Bearer a\r\n"});
    EXPECT_THAT(servedInOrder(),
                ElementsAre("/running", "/cookie", "/token", "/second-of-a-visitor",
                            "/canary-cookie", "/second-of-a-crawler"));
    EXPECT_EQ(pod(0).requests().back().header("x-scalableapp-rank"), "");
}

TEST_P(FairInHaproxy, HeavyClientsAreTurnedAwayFirstAndVisitorsLast) {
    const Balancer balancer(queueing(), busyPod());
    for (int i = 0; i < 5; ++i) {
        enter(balancer, {.from = client(1)});
    }
    const auto refused = balancer.get("/", "GET", client(1));
    EXPECT_EQ(refused.status, 429) << "half of the queue";
    EXPECT_EQ(refused.header("retry-after"), "5");
    EXPECT_EQ(refused.header("cache-control"), "no-store");
    EXPECT_EQ(refused.header("x-scalableapp-refused"), "");
    enter(balancer, {.from = client(2)});
    enter(balancer, {.from = client(3)});
    EXPECT_EQ(balancer.get("/", "GET", client(4)).status, 429) << "three quarters";
    const auto check = send(balancer.port(), {.path = "/healthz", .from = client(5)});
    enter(balancer, {.from = client(6), .headers = kKnown});
    ASSERT_TRUE(soon([&] {
        return balancer.admin("/metrics?scope=backend")
                   .body.find("haproxy_backend_current_queue{proxy=\"web\"} 8") !=
               std::string::npos;
    }));
    const auto full = ask(balancer.port(), {.from = client(7), .headers = kKnown});
    EXPECT_EQ(full.status, GetParam() == "Everything" ? 200 : 503) << "as in the order of arrival";
    EXPECT_NE(full.body, "p1");
    EXPECT_EQ(servedInOrder().size(), 8U);
    EXPECT_EQ(check.get().body, "ok");
}

TEST_P(FairInHaproxy, OneAddressWithCredentialsMayUseTheWholeQueue) {
    auto longer = queueing();
    longer.resilience.bulkhead->maxPendingRequests = 20;
    const Balancer balancer(longer, busyPod());
    for (int i = 0; i < 20; ++i) {
        enter(balancer, {.headers = kKnown});
    }
    EXPECT_EQ(ask(balancer.port(), {.headers = "x-scalableapp-signed-in: yes\r\n"}).status, 429);
    enter(balancer, {.headers = kKnown});
    EXPECT_EQ(ask(balancer.port(), {.headers = kKnown}).status, 429);
    EXPECT_EQ(servedInOrder().size(), 21U);
    EXPECT_EQ(pod(0).requests().back().header("x-scalableapp-signed-in"), "");
}

TEST_P(FairInHaproxy, NothingIsRefusedWhileThePodsHaveRoom) {
    auto roomy = queueing();
    roomy.resilience.bulkhead =
        api::Bulkhead{.maxConcurrentRequests = 30, .maxPendingRequests = 0, .fair = true};
    const Balancer balancer(roomy, busyPod());
    for (int i = 0; i < 30; ++i) {
        enter(balancer, {});
    }
    ASSERT_TRUE(soon([&] { return pod(0).atOnce() == 30; }));
    EXPECT_EQ(balancer.get("/").status, 429);
    EXPECT_EQ(servedInOrder().size(), 30U);
}

// The pod's slot stays taken for longer than the queue's timeout, without a timeout of its own.
void streamUntil(const support::Gate& gate, const support::StubRequest& request,
                 support::StubReply& reply) {
    if (request.target != "/stream") {
        reply.send(200, "ok");
        return;
    }
    auto released = std::async(std::launch::async, [&] { gate.wait(); });
    reply.begin();
    while (released.wait_for(100ms) != std::future_status::ready) {
        reply.chunk(".");
    }
    reply.end();
}

TEST_P(FairInHaproxy, StarvedRequestsAreNoErrorsOfThePods) {
    auto impatient = withBreaker(queueing());
    impatient.resilience.timeoutSeconds = 1;
    impatient.resilience.circuitBreaker->minimumRequests = 1;
    impatient.resilience.circuitBreaker->errorRatePercent = 1;
    support::Gate gate;
    const support::HttpStub web(
        [&](const auto& request, auto& reply) { streamUntil(gate, request, reply); });
    const Balancer balancer(impatient, {}, {web.port()});
    const auto stream = enter(balancer, {.path = "/stream"});
    const auto crawler = enter(balancer, {.from = client(1)});
    const auto visitor = enter(balancer, {.from = client(2), .headers = kKnown});
    EXPECT_EQ(crawler.get().status, 429);
    EXPECT_EQ(crawler.get().header("retry-after"), "5");
    EXPECT_EQ(visitor.get().status, GetParam() == "Everything" ? 200 : 503);
    gate.open();
    stream.wait();
    EXPECT_EQ(balancer.get("/").body, "ok");
    EXPECT_THAT(balancer.admin("/circuit").body, HasSubstr("opened_total 0\n"));
    EXPECT_TRUE(soon([&] { return countsOf(balancer)["failed"] == 1; })) << "the visitor";
    EXPECT_EQ(countsOf(balancer)["static"], GetParam() == "Everything" ? 1 : 0);
}

TEST_P(FairInHaproxy, FailingOrMissingPodsStillOpenTheBreaker) {
    auto guarded = withBreaker(queueing());
    guarded.resilience.bulkhead->maxPendingRequests = 1;
    const Balancer failing(guarded, {{"web", pods(1)}});
    const Balancer empty(guarded, PodsByPool{});
    pod(0).status = 503;
    for (const auto* balancer : {&failing, &empty}) {
        for (int i = 0; i < 12; ++i) {
            EXPECT_NE(balancer->get("/").status, 429);
        }
        EXPECT_TRUE(balancer->circuitBecomes(2));
    }
}

TEST_P(FairInHaproxy, ClientsThatAreTurnedAwayDoNotCountForACanary) {
    auto released = queueing();
    released.canary = canary();
    released.resilience.timeoutSeconds = 1;
    support::Gate gate;
    const support::HttpStub newer(
        [&](const auto& request, auto& reply) { streamUntil(gate, request, reply); });
    const Balancer balancer(released, {{"web", pods(1)}});
    balancer.tell("canary 127.0.0.1 " + std::to_string(newer.port()) + " " +
                  std::to_string(std::time(nullptr)) + "\n");
    ASSERT_TRUE(soon([&] { return shareOf(balancer).servers == 1; }));
    sendAllToCanary(balancer);
    const auto stream = enter(balancer, {.path = "/stream"});
    ASSERT_TRUE(soon([&] {
        const auto seen = newer.requests();
        return std::ranges::any_of(seen, [](const auto& one) { return one.target == "/stream"; });
    }));
    std::vector<std::shared_future<Answer>> crawls;
    for (const char* path : {"/", "/a.png", "/", "/b.png", "/", "/c.png"}) {
        crawls.push_back(send(balancer.port(), {.path = path, .headers = "Accept: text/html\r\n"}));
    }
    for (const auto& crawl : crawls) {
        EXPECT_EQ(crawl.get().status, 429);
        EXPECT_EQ(crawl.get().header("set-cookie"), "");
    }
    EXPECT_EQ(shareOf(balancer).ofNew.visitors, 1);
    EXPECT_EQ(shareOf(balancer).ofNew.failed, 0);
    EXPECT_LE(shareOf(balancer).ofNew.slow, 1) << "at most the stream";
    gate.open();
    stream.wait();
}

TEST_P(FairInHaproxy, BehindAControllerTheLastForwardedAddressIsTheClient) {
    auto exposed = queueing();
    exposed.trustedProxies = 1;
    exposed.resilience.bulkhead->maxPendingRequests = 100;
    const Balancer balancer(exposed, busyPod());
    const auto from = [&](const char* path, const char* addresses) {
        enter(balancer, {.path = path, .headers = forwardedFor(addresses)});
    };
    from("/running", "192.0.2.1");
    from("/claims-another", "192.0.2.9, 192.0.2.1");
    from("/ipv6", "2001:db8::1");
    from("/same-network", "2001:db8::2");
    from("/other-network", "2001:db8:0:1::1");
    from("/mapped", "::ffff:192.0.2.2");
    from("/other-mapped", "::ffff:192.0.2.3");
    enter(balancer, {.path = "/no-header"});
    EXPECT_THAT(servedInOrder(),
                ElementsAre("/running", "/ipv6", "/other-network", "/mapped", "/other-mapped",
                            "/no-header", "/claims-another", "/same-network"));
}

TEST_P(FairInHaproxy, WithoutAControllerForwardedAddressesAreIgnored) {
    const Balancer balancer(queueing(), busyPod());
    enter(balancer, {.path = "/running", .headers = forwardedFor("192.0.2.1")});
    enter(balancer, {.path = "/claims-another", .headers = forwardedFor("192.0.2.2")});
    enter(balancer, {.path = "/other", .from = client(1), .headers = forwardedFor("192.0.2.1")});
    EXPECT_THAT(servedInOrder(), ElementsAre("/running", "/other", "/claims-another"));
}

TEST_P(FairInHaproxy, EdgesFetchForVisitorsFirstAndNobodyElseCanClaimThat) {
    auto behindEdges = queueing();
    behindEdges.behindEdges = true;
    behindEdges.resilience.bulkhead->maxPendingRequests = 100;
    const Balancer balancer(behindEdges, {{"web", pods(1)}});
    plan::NginxModel nginx{.app = "shop", .webHost = "127.0.0.1", .marksPriority = true};
    nginx.cdn = *app(R"({"image":"shop:1"})", R"({"cdn":{"staleWhileRevalidateSeconds":0,"paths":[
        {"match":"/brief","ttlSeconds":1},{"match":"/cached/*","ttlSeconds":60}]}})")
                     .cdn;
    const EdgeProcess edge(nginx, balancer.port());
    ASSERT_EQ(edge.get("/brief").status, 200);
    std::this_thread::sleep_for(2100ms);  // nginx counts whole seconds
    pod(0).hold();
    const std::string claim = "X-Edge-First: yes\r\n";
    const auto through = [&](const char* path, int number, const std::string& headers) {
        enter(balancer, {.path = path, .from = client(number), .headers = headers}, edge.port());
    };
    through("/running", 1, "");
    through("/claim", 2, claim);
    through("/cached/crawler", 3, claim + "Cookie: scalableapp-canary=1.2.0\r\n");
    enter(balancer, {.path = "/past-the-edge", .from = client(4), .headers = claim});
    through("/visitor", 5, kKnown);
    through("/cached/visitor", 6, kKnown);
    through("/brief", 7, "");
    // The place of a refill, which follows a miss with a cookie, is a matter of timing.
    std::vector<std::string> served;
    for (const auto& path : servedInOrder()) {
        if (!path.starts_with("/cached/") || !std::ranges::contains(served, path)) {
            served.push_back(path);
        }
    }
    EXPECT_THAT(served, ElementsAre("/brief", "/running", "/brief", "/visitor", "/cached/visitor",
                                    "/claim", "/cached/crawler", "/past-the-edge"));
    for (const auto& request : pod(0).requests()) {
        EXPECT_EQ(request.header("x-edge-first"), "");
    }
}

// Four slots and 100 ms for a request serve 40 a second. Visitors send 10, and the crawler 100.
class CrawlerInHaproxy : public Queueing {
  protected:
    support::OverloadOutcome play(bool fair, int crawlerAddresses, int crawlsPerSecond = 100) {
        auto scene = queueing();
        scene.resilience.timeoutSeconds = 3;
        scene.resilience.circuitBreaker.emplace();
        scene.resilience.staticResponse.reset();
        scene.resilience.bulkhead =
            api::Bulkhead{.maxConcurrentRequests = 4, .maxPendingRequests = 100, .fair = fair};
        const support::HttpStub web([](const auto&, auto& reply) {
            std::this_thread::sleep_for(100ms);
            reply.send(200, "ok");
        });
        const Balancer balancer(scene, {}, {web.port()});
        support::OverloadScene clients{
            .visitors = {}, .crawlers = {}, .seconds = 5, .crawlsPerSecond = crawlsPerSecond};
        for (int i = 1; i <= 20; ++i) {
            clients.visitors.push_back("127.0.2." + std::to_string(i));
        }
        for (int i = 1; i <= crawlerAddresses; ++i) {
            clients.crawlers.push_back(client(i));
        }
        const auto outcome = support::playOverload(
            clients, [&](const auto& request, size_t) { return ask(balancer.port(), request); });
        outcome.print(std::string(fair ? "Fair, " : "Arrival, ") +
                      std::to_string(crawlerAddresses) + " address(es)");
        circuit_ = balancer.admin("/circuit").body;
        counts_ = countsOf(balancer);
        return outcome;
    }

    void expectVisitorsServed(int crawlerAddresses) {
        const auto outcome = play(true, crawlerAddresses);
        EXPECT_EQ(outcome.visitorsFailed, 0);
        EXPECT_GT(outcome.crawlsServed, 4) << "more than the slots that were free at first";
        EXPECT_GT(outcome.crawlsTurnedAway, 0);
        EXPECT_THAT(circuit_, HasSubstr("opened_total 0\n"));
        EXPECT_EQ(counts_.at("failed"), 0);
    }

    std::string circuit_;
    plan::Counts counts_;
};

INSTANTIATE_TEST_SUITE_P(With, CrawlerInHaproxy, testing::Values("Plain", "Everything"), nameOfWay);

TEST_P(CrawlerInHaproxy, InOrderOfArrivalVisitorsFail) {
    EXPECT_GT(play(false, 1).visitorsFailed, 0);
}

TEST_P(CrawlerInHaproxy, OnOneAddressItFailsNoVisitor) {
    expectVisitorsServed(1);
}

TEST_P(CrawlerInHaproxy, On254AddressesItFailsNoVisitor) {
    expectVisitorsServed(254);
}

TEST_P(CrawlerInHaproxy, BelowCapacityItIsServedToo) {
    const auto outcome = play(true, 1, 10);
    EXPECT_EQ(outcome.visitorsFailed, 0);
    EXPECT_EQ(outcome.crawlsServed, outcome.crawls);
}

}  // namespace
}  // namespace fair_test
