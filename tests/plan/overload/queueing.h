// A real HAProxy in front of pods that hold their requests, so that tests decide what waits.
#pragma once

#include <gmock/gmock.h>

#include <optional>
#include <string>

#include "plan/balancing.h"
#include "plan/loadbalancer/canary_share.h"
#include "plan/loadbalancer/errors.h"
#include "plan/loadbalancer/load_report.h"
#include "plan/objects.h"

namespace plan_test {

inline constexpr const char* kKnown = "Cookie: session=1\r\n";

// The test parameter selects features that change a request's path through HAProxy.
class Queueing : public Balancing, public testing::WithParamInterface<std::string> {
  protected:
    // Returns a model with one request at a time for each pod, and a queue of eight.
    static plan::HaproxyModel queueing() {
        auto out = model();
        out.balancers = 1;
        out.reportsLoad = true;
        out.resilience.bulkhead =
            api::Bulkhead{.maxConcurrentRequests = 1, .maxPendingRequests = 8, .fair = true};
        if (GetParam() != "Plain") {
            out.resilience.retry = api::Retry{};
            out.resilience.retry->baseMilliseconds = GetParam() == "RetryAtOnce" ? 0 : 1;
        }
        if (GetParam() == "Everything") {
            out.algorithm = api::Algorithm::WeightedRoundRobin;
            out.resilience.staticResponse = api::StaticResponse{.statusCode = 200, .body = "later"};
            out.requestLogs = true;
            out.canary = canary();
        }
        return out;
    }

    static plan::HaproxyCanary canary() {
        return {.pool = {.name = "canary", .service = "shop-canary.ns"}};
    }

    // Routes every visitor to the canary, and counts responses that take over 100 ms as slow.
    static void sendAllToCanary(const Balancer& balancer) {
        const auto now = std::chrono::system_clock::now();
        balancer.share(plan::shareText({.test = 7,
                                        .percent = 100,
                                        .slowMilliseconds = 100,
                                        .slowFrom = now - std::chrono::hours(1),
                                        .expiry = now + std::chrono::hours(1)}));
        ASSERT_TRUE(soon([&] { return shareOf(balancer).percent == 100; }));
    }

    static plan::ShareReport shareOf(const Balancer& balancer) {
        return plan::shareReportIn({200, balancer.admin("/release").body})
            .value_or(plan::ShareReport{});
    }

    static plan::LoadReport loadOf(const Balancer& balancer) {
        const auto body = balancer.admin("/load").body;
        const auto report = plan::loadReportIn({200, body});
        EXPECT_TRUE(report) << body;
        return report.value_or(plan::LoadReport{});
    }

    // Returns the response counts from which the operator computes `HighErrorRate`.
    static plan::Counts countsOf(const Balancer& balancer) {
        plan::Observed seen{.children = {}, .now = {}};
        seen.answers["loadBalancer/usage/lb"] = {200, balancer.admin("/usage").body};
        return plan::responseCounts(seen)["lb"];
    }

    std::shared_future<Answer> send(int port, const support::Ask& request) {
        waiting_.push_back(std::async(std::launch::async, [=] { return ask(port, request); }));
        return waiting_.back();
    }

    // Sends a request and returns once it is at a pod or queued. `port` selects an edge in front.
    std::shared_future<Answer> enter(const Balancer& balancer, const support::Ask& request,
                                     std::optional<int> port = {}) {
        const auto underWay = [&] {
            const auto load = loadOf(balancer);
            return load.inFlight + load.queued;
        };
        const auto before = underWay();
        auto answer = send(port.value_or(balancer.port()), request);
        EXPECT_TRUE(soon([&] { return underWay() > before || done(answer); }));
        EXPECT_FALSE(done(answer)) << request.path << ": " << answer.get().head;
        return answer;
    }

    // Lets the first pod work, and returns the paths in the order in which it got them.
    std::vector<std::string> servedInOrder() {
        pod(0).release();
        for (const auto& answer : waiting_) {
            answer.wait();
        }
        std::vector<std::string> out;
        for (const auto& request : pod(0).requests()) {
            out.push_back(request.target);
        }
        return out;
    }

    // A pod that is busy until it is released.
    PodsByPool busyPod() {
        PodsByPool out{{"web", pods(1)}};
        pod(0).hold();
        return out;
    }
};

inline auto everyWay() {
    return testing::Values("Plain", "RetryAtOnce", "Everything");
}

inline std::string nameOfWay(const testing::TestParamInfo<std::string>& way) {
    return way.param;
}

}  // namespace plan_test
