// `workers[].http`: its objects, the order in which routes change, and the routes in a real HAProxy.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "plan/balancing.h"
#include "plan/common/annotations.h"
#include "plan/common/maintenance.h"
#include "plan/common/worker_routes.h"
#include "plan/loadbalancer/haproxy/canary.h"
#include "plan/objects.h"
#include "plan/simulation.h"
#include "plan/wiring.h"

namespace worker_http_test {
namespace {

using base::Json;
using base::textAt;
using plan_test::Simulation;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* kChat =
    R"({"name":"chat","replicas":2,"http":{"port":4000,"path":"/chat","healthPath":"/up"}})";
constexpr const char* kSocket = R"({"name":"socket","http":{"port":4000,"path":"/chat"}})";

// `more`: further members of the spec, each with a leading comma.
api::ScalableApp shopWith(const std::string& workers, const std::string& more = "") {
    return plan_test::app(R"({"image":"shop:1"})", R"({"workers":[)" + workers + "]" + more + "}");
}

Json planned(const api::ScalableApp& app, const std::string& kind, const std::string& name) {
    for (const auto& intent : plan::objectsOf(app).intents) {
        if (textAt(intent.object, "/kind") == kind &&
            textAt(intent.object, "/metadata/name") == name) {
            return intent.object;
        }
    }
    return nullptr;
}

// The workers of the balancers' routes, in order.
std::vector<std::string> routed(Simulation& cluster) {
    std::vector<std::string> out;
    const auto* balancers = cluster.find("Deployment", "shop-lb");
    if (balancers == nullptr) {
        return out;
    }
    const auto routes = base::parseJson(
        plan::annotationOf(balancers->at("spec").at("template"), plan::kRoutesAnnotation));
    for (const auto& route : routes.value_or(Json::array())) {
        out.push_back(textAt(route, "/worker"));
    }
    return out;
}

TEST(HttpWorker, HasAServiceABudgetAPolicyAndDrains) {
    const auto app = shopWith(kChat);
    const auto pod = planned(app, "Deployment", "shop-worker-chat")["spec"]["template"];
    EXPECT_EQ(textAt(pod, "/spec/containers/0/readinessProbe/httpGet/path"), "/up");
    EXPECT_EQ(base::intAt(pod, "/spec/containers/0/lifecycle/preStop/sleep/seconds"), 5);
    EXPECT_EQ(base::intAt(pod, "/spec/terminationGracePeriodSeconds"), 65);
    const auto service = planned(app, "Service", "shop-worker-chat");
    EXPECT_EQ(textAt(service, "/spec/ports/0/targetPort"),
              textAt(pod, "/spec/containers/0/ports/0/name"));
    EXPECT_EQ(textAt(service, "/spec/selector/scalableapp.dev~1role"), "chat");
    EXPECT_EQ(planned(app, "PodDisruptionBudget", "shop-worker-chat")["spec"]["maxUnavailable"], 1);
    const auto selector =
        planned(app, "NetworkPolicy", "shop-http-workers")["spec"]["podSelector"]["matchLabels"];
    EXPECT_TRUE(selector.contains("scalableapp.dev/http"));
    for (const auto& label : selector.items()) {
        EXPECT_EQ(pod["metadata"]["labels"][label.key()], label.value());
    }
    EXPECT_FALSE(planned(app, "Deployment", "shop-lb").is_null());
}

TEST(HttpWorker, WithoutARouteNeedsNoBalancerAndIsInTheStatus) {
    Simulation cluster(shopWith(R"({"name":"search","http":{"port":9000}})"));
    cluster.settle();
    EXPECT_FALSE(cluster.has("Deployment", "shop-lb"));
    EXPECT_THAT(base::dumpJson(cluster.last.status["endpoints"]),
                HasSubstr("http://shop-worker-search."));
    EXPECT_THAT(base::dumpJson(cluster.last.status["singlePointsOfFailure"]),
                HasSubstr("the only pod of the worker search"));
}

TEST(HttpWorker, WithoutBindingsGetsNoSecretOfTheApplication) {
    const auto app = shopWith(
        R"json({"name":"front","bindings":"None","env":[{"name":"B","value":"$(CACHE_URL)"}]},
               {"name":"mail"})json",
        R"(,"database":{},"cache":{},"runAsUser":1000,"envFrom":[{"secretRef":{"name":"keys"}}],
           "env":[{"name":"P","valueFrom":{"secretKeyRef":{"name":"shop-database","key":"password"}}}])");
    const auto front = planned(app, "Deployment", "shop-worker-front")["spec"]["template"];
    EXPECT_THAT(base::dumpJson(front), Not(HasSubstr("secret")));
    EXPECT_EQ(base::intAt(front, "/spec/securityContext/runAsUser"), 1000);
    EXPECT_THAT(base::dumpJson(planned(app, "Deployment", "shop-worker-mail")),
                HasSubstr("shop-database"));
    const auto mistakes = plan::wiringMistakes(app);
    ASSERT_EQ(mistakes.size(), 1U);
    EXPECT_THAT(mistakes[0].warning.message, HasSubstr("$(CACHE_URL)"));
}

TEST(HttpWorker, TheMostSpecificRouteComesFirst) {
    Simulation cluster(shopWith(R"({"name":"a","http":{"port":1,"path":"/api"}},
                                   {"name":"b","http":{"port":1,"host":"b.example"}},
                                   {"name":"c","http":{"port":1,"path":"/api/live"}},
                                   {"name":"d","http":{"port":1,"host":"b.example","path":"/a"}})"));
    cluster.settle();
    EXPECT_THAT(routed(cluster), ElementsAre("d", "b", "c", "a"));
}

TEST(HttpWorker, ARouteMovesToARenamedWorkerOnlyOnceThatServes) {
    Simulation cluster(shopWith(kChat));
    cluster.settle();
    cluster.breakPods("shop-worker-socket");
    cluster.spec(shopWith(kSocket));
    cluster.settle();
    EXPECT_THAT(routed(cluster), ElementsAre("chat"));
    EXPECT_TRUE(cluster.has("Deployment", "shop-worker-chat"));
    EXPECT_TRUE(cluster.has("Service", "shop-worker-chat"));
    EXPECT_EQ(plan_test::condition(cluster.last, "Ready")->status, "False");
    cluster.mendPods("shop-worker-socket");
    cluster.settle();
    EXPECT_THAT(routed(cluster), ElementsAre("socket"));
    EXPECT_FALSE(cluster.has("Deployment", "shop-worker-chat"));
}

TEST(HttpWorker, StaysWhileAnOldBalancerHasItsRoute) {
    Simulation cluster(shopWith(kChat));
    cluster.settle();
    auto old = plan_test::edgePod("shop-lb-old");
    old["metadata"].update(
        cluster.find("Deployment", "shop-lb")->at("spec").at("template").at("metadata"));
    cluster.seen.children.push_back(old);
    cluster.spec(plan_test::app());
    cluster.settle();
    EXPECT_TRUE(cluster.has("Deployment", "shop-worker-chat"));
    EXPECT_TRUE(cluster.has("Service", "shop-worker-chat"));
    std::erase(cluster.seen.children, old);
    cluster.settle();
    EXPECT_FALSE(cluster.has("Deployment", "shop-worker-chat"));
    EXPECT_FALSE(cluster.has("Service", "shop-worker-chat"));
}

TEST(HttpWorker, KeepsRunningInMaintenanceLikeWebPods) {
    const auto app =
        shopWith(kChat + std::string(R"(,{"name":"mail"})"), R"(,"maintenance":{"enabled":true})");
    const auto chat = planned(app, "Deployment", "shop-worker-chat");
    EXPECT_EQ(chat["spec"]["replicas"], 2);
    EXPECT_EQ(planned(app, "Deployment", "shop-worker-mail")["spec"]["replicas"], 0);
    auto pod = plan_test::edgePod("chat");
    pod["metadata"]["labels"] = chat["spec"]["template"]["metadata"]["labels"];
    EXPECT_THAT(plan::maintenanceWaitsFor(app, {.children = {pod}, .now = {}}),
                Not(HasSubstr("worker")));
}

TEST(HttpWorker, RunsInAStandbyRegionLikeWebPods) {
    const auto app = shopWith(kChat + std::string(R"(,{"name":"mail"})"), R"(,
        "database":{"tls":{"required":true}},"loadBalancer":{"algorithm":"RoundRobin"},
        "geo":{"region":"b","primary":{"region":"a"},
               "regions":[{"name":"a","database":"a:5432","web":"http://a"},
                          {"name":"b","database":"b:5432","web":"http://b"}]})");
    EXPECT_FALSE(planned(app, "Deployment", "shop-worker-chat").is_null());
    EXPECT_TRUE(planned(app, "Deployment", "shop-worker-mail").is_null());
}

class WorkerRoutesInHaproxy : public plan_test::Balancing {
  protected:
    static plan::HaproxyRoute to(const std::string& worker, int port, const std::string& host,
                                 const std::string& path) {
        return {.worker = worker,
                .host = host,
                .path = path,
                .address = "127.0.0.1:" + std::to_string(port)};
    }

    // With every rule that concerns web pods.
    static plan::HaproxyModel guarded() {
        auto out = plan_test::withBreaker(model());
        out.resilience.retry.emplace();
        out.resilience.bulkhead = api::Bulkhead{.maxConcurrentRequests = 10};
        out.canary = plan::HaproxyCanary{
            .pool = {.name = plan::kCanaryBackend, .service = "shop-canary.ns"}};
        return out;
    }
};

TEST_F(WorkerRoutesInHaproxy, MatchWholeSegmentsAndHosts) {
    for (auto config : {model(), guarded()}) {
        const plan_test::Pod chat("chat");
        const plan_test::Pod admin("admin");
        const plan_test::Pod other("other");
        config.routes = {to("admin", admin.port(), "shop", "/admin"),
                         to("other", other.port(), "other.example", ""),
                         to("chat", chat.port(), "", "/chat")};
        const plan_test::Balancer balancer(config, {{"web", pods(1, "web")}});
        for (const char* path : {"/chat", "/chat/", "/chat/1?a=b", "/chat?a=/b"}) {
            EXPECT_EQ(balancer.get(path).body, "chat") << path;
            EXPECT_EQ(chat.requests().back().target, path);
        }
        EXPECT_THAT(chat.requests().back().headersNamed("x-forwarded-for"),
                    ElementsAre("127.0.0.1"));
        EXPECT_EQ(balancer.get("/admin/users", "POST").body, "admin");
        for (const char* path : {"/", "/chatter", "/a/chat"}) {
            EXPECT_EQ(balancer.get(path).body, "web1") << path;
        }
        EXPECT_EQ(other.hits(), 0);
    }
}

TEST_F(WorkerRoutesInHaproxy, DotSegmentsDoNotLeadOutOfAPath) {
    const plan_test::Pod chat("chat");
    const plan_test::Pod whole("whole");
    auto config = guarded();
    config.routes = {to("chat", chat.port(), "", "/chat"), to("whole", whole.port(), "shop", "")};
    const plan_test::Balancer balancer(config, {{"web", pods(1)}});
    for (const char* path : {"/chat/../metrics", "/chat/%2e%2E/metrics", "/chat/.%2e%2fmetrics",
                             "/chat/..", "/chat/..?a", "/chat/..\\metrics", "/chat/..;a/metrics"}) {
        EXPECT_EQ(balancer.get(path).status, 400) << path;
    }
    EXPECT_EQ(chat.hits(), 0);
    for (const char* path : {"/chat/.well-known", "/chat/a..b", "/chat/...", "/chat?to=/../a"}) {
        EXPECT_EQ(balancer.get(path).body, "chat") << path;
    }
    EXPECT_EQ(balancer.get("/a/../b").body, "whole") << "all paths of that host are public";
}

TEST_F(WorkerRoutesInHaproxy, PassWebSockets) {
    const support::HttpStub chat([](const support::StubRequest&, support::StubReply& reply) {
        reply.raw(
            "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            "Sec-WebSocket-Accept: ICX+Yqv66kxgM0FcWaLWlFLwTAI=\r\n\r\n");
        reply.raw("frames");
        reply.close();
    });
    auto config = guarded();
    config.routes = {to("chat", chat.port(), "", "/chat")};
    const plan_test::Balancer balancer(config, {{"web", pods(1)}});
    const auto answer = support::ask(
        balancer.port(), {.path = "/chat",
                          .headers = "Upgrade: websocket\r\nConnection: Upgrade\r\n"
                                     "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"});
    EXPECT_EQ(answer.status, 101);
    EXPECT_EQ(answer.body, "frames");
    EXPECT_EQ(chat.requests().at(0).header("upgrade"), "websocket");
    EXPECT_THAT(chat.requests().at(0).headersNamed("connection"), Contains(HasSubstr("pgrade")));
}

TEST_F(WorkerRoutesInHaproxy, ErrorsDoNotOpenTheBreakerAndNoPostIsRepeated) {
    plan_test::Pod chat("chat");
    auto config = guarded();
    config.routes = {to("chat", chat.port(), "", "/chat")};
    const plan_test::Balancer balancer(config, {{"web", pods(1)}});
    chat.status = 500;
    for (int i = 0; i < 20; ++i) {
        EXPECT_EQ(balancer.get("/chat").status, 500);
    }
    EXPECT_EQ(balancer.get("/").status, 200);
    chat.status = 0;
    EXPECT_EQ(balancer.get("/chat", "POST").status, 502);
    EXPECT_EQ(chat.hits(), 21);
}

TEST_F(WorkerRoutesInHaproxy, GetTheMaintenancePage) {
    const plan_test::Pod chat("chat");
    auto config = model();
    config.maintenanceRetryAfter = 1;
    config.routes = {to("chat", chat.port(), "", "/chat")};
    const plan_test::Balancer balancer(config, {{"web", pods(1)}});
    EXPECT_EQ(balancer.get("/chat").status, 503);
    EXPECT_THAT(chat.requests(), IsEmpty());
}

}  // namespace
}  // namespace worker_http_test
