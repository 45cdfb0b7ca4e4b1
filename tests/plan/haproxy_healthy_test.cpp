// The automatic actions of balancers and edges, each against its absence: the same seeded, healthy
// visitors go through real proxies with and without it, at the same time.
#include <gmock/gmock.h>

#include <random>
#include <thread>

#include "plan/balancing.h"
#include "plan/edge.h"

namespace haproxy_healthy_test {
namespace {

using namespace std::chrono_literals;
using std::chrono::steady_clock;

struct Visit {
    support::Ask request;
    int status = 200;
    std::chrono::seconds takes = 0s;
};

const std::vector<Visit> kVisits{
    {.request = {.path = "/"}},
    {.request = {.path = "/static/style"}},
    {.request = {.path = "/static/missing"}, .status = 404},
    {.request = {.path = "/broken"}, .status = 500},
    {.request = {.path = "/export"}, .takes = 12s},
    {.request = {.method = "POST", .path = "/import"}, .takes = 5s},
    {.request = {.path = "/socket",
                 .headers = "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Key: "
                            "AAAAAAAAAAAAAAAAAAAAAA==\r\n"},
     .status = 101,
     .takes = 10s},
};

void serveVisit(const support::StubRequest& request, support::StubReply& reply) {
    const auto visit = std::ranges::find(kVisits, request.target,
                                         [](const Visit& one) { return one.request.path; });
    if (visit == kVisits.end()) {
        reply.send(200, "healthy");
    } else if (visit->status == 101) {
        reply.raw(
            "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: "
            "Upgrade\r\nSec-WebSocket-Accept: ICX+Yqv66kxgM0FcWaLWlFLwTAI=\r\n\r\n");
        std::this_thread::sleep_for(visit->takes);
        reply.raw("served");
        reply.close();
    } else {
        std::this_thread::sleep_for(visit->takes);
        reply.send(visit->status, "served");
    }
}

// Empty if the visitor got the application's own response in time.
std::string harmTo(const Visit& visit, int port) {
    const auto began = steady_clock::now();
    const auto answer = support::ask(port, visit.request);
    if (answer.status != visit.status || answer.body != "served") {
        return visit.request.path + " got " + std::to_string(answer.status);
    }
    return steady_clock::now() - began > visit.takes + 3s ? visit.request.path + " waited" : "";
}

std::vector<std::string> harmAt(int port, int visitsPerSecond) {
    std::mt19937 random(static_cast<unsigned>(visitsPerSecond));
    std::discrete_distribution<size_t> kind{60, 15, 6, 10, 3, 3, 3};
    std::exponential_distribution<double> gap(visitsPerSecond);
    std::vector<std::future<std::string>> visits;
    for (int i = 0; i < 30 * visitsPerSecond; ++i) {
        visits.push_back(std::async(std::launch::async, harmTo, kVisits[kind(random)], port));
        std::this_thread::sleep_for(gap(random) * 1s);
    }
    std::vector<std::string> out;
    for (auto& visit : visits) {
        if (auto harm = visit.get(); !harm.empty()) {
            out.push_back(std::move(harm));
        }
    }
    return out;
}

class HealthyTrafficInHaproxy : public plan_test::Balancing,
                                public testing::WithParamInterface<int> {};

TEST_P(HealthyTrafficInHaproxy, FaresNoWorseWithAnySafeguard) {
    if (plan_test::nginxBinary().empty()) {
        GTEST_SKIP() << "nginx is not installed (tests/setup/install test)";
    }
    std::map<std::string, plan::HaproxyModel> models;
    for (const std::string name : {"none", "outliers", "breaker", "retry", "fair", "all"}) {
        auto& spec = models[name] = model();
        const auto has = [&](const char* safeguard) { return name == safeguard || name == "all"; };
        spec.outlierDetection = has("outliers");
        if (has("breaker")) {
            spec.resilience.circuitBreaker.emplace();
            spec.resilience.staticResponse.emplace();
        }
        if (has("retry")) {
            spec.resilience.retry.emplace();
        }
        if (has("fair")) {
            spec.resilience.bulkhead = {.maxConcurrentRequests = 20, .fair = true};
        }
    }
    const support::HttpStub first(serveVisit);
    const support::HttpStub second(serveVisit);
    const support::HttpStub third(serveVisit);
    std::map<std::string, plan_test::Balancer> balancers;
    for (const auto& [name, spec] : models) {
        balancers.try_emplace(name, spec, plan_test::PodsByPool(),
                              std::vector{first.port(), second.port(), third.port()});
    }
    plan::NginxModel caching{.app = "shop", .webHost = "127.0.0.1"};
    caching.cdn.paths.emplace_back().match = "/static/*";
    caching.cdn.paths.back().ttlSeconds = 2;
    const plan_test::EdgeProcess edge(caching, first.port());

    std::map<std::string, std::shared_future<std::vector<std::string>>> harm;
    harm["edge"] = std::async(std::launch::async, harmAt, edge.port(), GetParam());
    for (const auto& [name, balancer] : balancers) {
        harm[name] = std::async(std::launch::async, harmAt, balancer.port(), GetParam());
    }
    while (harm["none"].wait_for(1s) != std::future_status::ready) {
        for (const char* name : {"outliers", "all"}) {
            EXPECT_THAT(balancers.at(name).admin("/outliers").body,
                        testing::MatchesRegex("(reaches (some|unknown) (busy|idle) )?"));
        }
    }
    EXPECT_THAT(harm["none"].get(), testing::Each(testing::EndsWith("waited")));
    for (const auto& [name, one] : harm) {
        EXPECT_THAT(one.get(), testing::IsSubsetOf(harm["none"].get())) << name;
    }
    EXPECT_EQ(edge.tally("failed"), 0);
}

INSTANTIATE_TEST_SUITE_P(PerSecond, HealthyTrafficInHaproxy, testing::Values(2, 12),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace haproxy_healthy_test
