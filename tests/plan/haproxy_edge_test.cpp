// The two proxies one behind the other: what an edge makes of the answers that the load balancer
// gives in the pods' place.
#include <gmock/gmock.h>

#include "plan/balancing.h"
#include "plan/edge.h"

namespace {

using namespace plan_test;

class BehindAnEdge : public Balancing {
  protected:
    void SetUp() override {
        if (nginxBinary().empty()) {
            GTEST_SKIP() << "nginx is not installed (tests/setup/install test)";
        }
        Balancing::SetUp();
    }

    // Of a status that edges keep.
    static plan::HaproxyModel degraded() {
        auto out = withBreaker(model());
        out.resilience.staticResponse =
            api::StaticResponse{.statusCode = 200, .body = "later", .retryAfterSeconds = 7};
        return out;
    }

    static plan::NginxModel edgeOf(int64_t ttlSeconds) {
        plan::NginxModel out{.app = "shop", .webHost = "127.0.0.1"};
        out.cdn.paths = {{.match = "/*", .ttlSeconds = ttlSeconds, .cacheKey = {}}};
        out.cdn.staleWhileRevalidateSeconds = 0;
        return out;
    }
};

TEST_F(BehindAnEdge, AnAnswerInThePodsPlaceIsNotKept) {
    Balancer balancer(degraded(), {});
    EdgeProcess edge(edgeOf(600), balancer.port());
    // Until the breaker opens, and after it: they are made in two places.
    for (int i = 0; i < 14; ++i) {
        auto answer = edge.get("/a");
        EXPECT_EQ(answer.body, "later");
        EXPECT_NE(answer.header("X-Cache"), "HIT") << i;
        EXPECT_EQ(answer.header("Cache-Control"), "no-store") << "nor may the visitor keep it";
    }
}

TEST_F(BehindAnEdge, AnAnswerInThePodsPlaceReplacesNoGoodCopy) {
    auto web = std::make_unique<Pod>("good");
    auto balancer = std::make_unique<Balancer>(degraded(), PodsByPool{{"web", {web.get()}}});
    EdgeProcess edge(edgeOf(1), balancer->port());
    EXPECT_EQ(edge.get("/a").body, "good");
    web.reset();
    EXPECT_TRUE(soon([&] { return edge.get("/a").body == "later"; })) << "beyond its time";
    balancer.reset();
    auto answer = edge.get("/a");
    EXPECT_EQ(answer.body, "good");
    EXPECT_EQ(answer.header("X-Cache"), "STALE");
}

TEST_F(BehindAnEdge, RawUtf8AndOddHeaderNamesReachThePod) {
    Pod web("web");
    Balancer balancer(model(), {{"web", {&web}}});
    EdgeProcess edge(edgeOf(0), balancer.port());
    const std::string target = "/größe?q=größe";
    EXPECT_EQ(balancer.get(target).status, 200);
    EXPECT_EQ(edge.get(target, "api_key: 1\r\nx.trace: 2\r\n").status, 200);
    ASSERT_EQ(web.requests().size(), 2U);
    EXPECT_EQ(web.requests()[0].target, target);
    EXPECT_EQ(web.requests()[1].target, target);
    EXPECT_EQ(web.requests()[1].header("api_key"), "1");
    EXPECT_EQ(web.requests()[1].header("x.trace"), "2");
}

TEST_F(BehindAnEdge, AnOddHeaderNameInAnAnswerIsNoError) {
    support::HttpStub web([](const support::StubRequest&, support::StubReply& reply) {
        reply.send(200, "ok", {{"X-Debug[sql]", "3"}, {"X-Accel-Buffering", "no"}});
    });
    Balancer balancer(model(), {}, {web.port()});
    EdgeProcess edge(edgeOf(0), balancer.port());
    auto answer = edge.get("/");
    EXPECT_EQ(answer.status, 200);
    EXPECT_THAT(answer.header("X-Accel-Buffering") + answer.header("x-accel-buffering"),
                testing::StartsWith("no"));
}

// HAProxy 2.6 refuses the request, 3.4 drops the header.
TEST_F(BehindAnEdge, AHeaderNameWithASpaceReachesNoPod) {
    Pod web("web");
    Balancer balancer(model(), {{"web", {&web}}});
    auto answer = ask(balancer.port(), {.headers = "X-Framing : 5\r\n"});
    EXPECT_THAT(answer.status, testing::AnyOf(200, 400));
    for (const auto& request : web.requests()) {
        EXPECT_EQ(request.header("x-framing ") + request.header("x-framing"), "");
    }
}

// What the pods are told of the visitors, one after the other.
std::vector<std::string> addressesSeen(const Pod& pod) {
    std::vector<std::string> out;
    for (const auto& request : pod.requests()) {
        auto forwarded = request.headersNamed("x-forwarded-for");
        EXPECT_EQ(request.header("x-edge-key"), "") << "nothing for the application";
        out.push_back(request.header("x-real-ip") + " " +
                      (forwarded.empty() ? "" : forwarded.back()));
    }
    return out;
}

// Somebody in the cluster who goes past the edges may send any header.
TEST_F(BehindAnEdge, OnlyAnEdgeTellsWhereAVisitorIs) {
    auto web = pods(1);
    auto behind = model();
    behind.behindEdges = true;
    Balancer balancer(behind, {{"web", web}});
    EdgeProcess edge(edgeOf(0), balancer.port());
    ask(edge.port(), {.from = "127.0.0.7", .headers = "X-Real-IP: 127.0.0.9\r\n"});
    const std::string pretended = "X-Real-IP: 127.0.0.9\r\n";
    ask(balancer.port(), {.from = "127.0.0.8", .headers = pretended});
    ask(balancer.port(), {.from = "127.0.0.8", .headers = pretended + "X-Edge-Key: something\r\n"});
    EXPECT_THAT(
        addressesSeen(pod(0)),
        testing::ElementsAre("127.0.0.7 127.0.0.7", "127.0.0.8 127.0.0.8", "127.0.0.8 127.0.0.8"));
}

TEST_F(BehindAnEdge, BothAnswerTheHealthPathOfACloudLoadBalancerThemselves) {
    const auto web = pods(1);
    auto ofBalancer = withBreaker(model());
    ofBalancer.ownHealthPath = "/lb-health";
    Balancer balancer(ofBalancer, {{"web", web}});
    EXPECT_EQ(ask(balancer.port(), {.path = "/lb-health"}).status, 200);
    Balancer withoutPods(ofBalancer, {});
    EXPECT_EQ(ask(withoutPods.port(), {.path = "/lb-health"}).status, 503);

    auto ofEdge = edgeOf(600);
    ofEdge.ownHealthPath = "/lb-health";
    EdgeProcess edge(ofEdge, withoutPods.port());
    EXPECT_EQ(edge.get("/lb-health").status, 200);
    EXPECT_EQ(web[0]->hits(), 0);
    EXPECT_EQ(ask(balancer.port(), {.path = "/lb-health/more"}).body, web[0]->name());
}

}  // namespace
