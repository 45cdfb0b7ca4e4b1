// Outlier detection in a real HAProxy, with its own timers: the faults, and the false alarms.
#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <iostream>
#include <thread>

#include "plan/balancing.h"
#include "plan/loadbalancer/outliers.h"

namespace haproxy_outliers_test {
namespace {

using namespace std::chrono_literals;
using std::chrono::steady_clock;
using std::this_thread::sleep_for;
using testing::HasSubstr;
using testing::Not;

constexpr int kFirstStart = 1000;

class OutliersInHaproxy : public plan_test::Balancing {
  protected:
    // The status of the response of the pod with that index.
    using Behavior = std::function<int(size_t, const std::string& path)>;

    void TearDown() override {
        exportsEnd_ = true;
        exportsEnd_.notify_all();
        stopClients();
        if (balancer_) {
            EXPECT_THAT(balancer_->log(), Not(HasSubstr(".lua:")));
        }
    }

    static plan::HaproxyModel comparing(api::Algorithm algorithm = api::Algorithm::RoundRobin) {
        auto out = model(algorithm);
        out.outlierDetection = true;
        return out;
    }

    static int firstFails(size_t index, const std::string& /*path*/) {
        return index == 0 ? 500 : 200;
    }

    static int firstIsSlow(size_t index, const std::string& /*path*/) {
        sleep_for(index == 0 ? 4s : 0s);
        return 200;
    }

    void start(const plan::HaproxyModel& spec, const Behavior& behavior, size_t count = 3) {
        for (size_t i = 0; i < count; ++i) {
            servers_.push_back(std::make_unique<support::HttpStub>(
                [=](const support::StubRequest& request, support::StubReply& reply) {
                    reply.send(request.target == "/healthz" ? 200 : behavior(i, request.target),
                               std::to_string(i));
                }));
            ports_.push_back(servers_.back()->port());
        }
        balancer_.emplace(spec, plan_test::PodsByPool(), ports_);
    }

    // Each client asks for the paths in turn.
    void visit(int clients, const std::vector<std::string>& paths = {"/"}) {
        for (int i = 0; i < clients; ++i) {
            clients_.emplace_back([this, paths, clients](const std::stop_token& stop) {
                for (size_t turn = 0; !stop.stop_requested(); ++turn) {
                    balancer_->get(paths[turn % paths.size()]);
                    sleep_for(15ms * clients);
                }
            });
        }
    }

    void stopClients() {
        for (auto& client : clients_) {
            client.request_stop();
        }
        clients_.clear();
    }

    std::string report() const { return balancer_->admin("/outliers").body; }

    static std::string finding(const std::string& state, int port, const char* fault = "failing") {
        return state + " 127.0.0.1:" + std::to_string(port) + " " + fault;
    }

    bool reports(const std::string& text, std::chrono::seconds within = 90s) const {
        for (const auto began = steady_clock::now(); steady_clock::now() < began + within;) {
            if (report().find(text) != std::string::npos) {
                std::cout << "after " << (steady_clock::now() - began) / 1s << " s: " << report()
                          << "\n";
                return true;
            }
            sleep_for(200ms);
        }
        return false;
    }

    std::string startLine(int containerStart) {
        return "started 127.0.0.1:" + std::to_string(pod(0).port()) + " " +
               std::to_string(containerStart) + "\n";
    }

    void startWithWarmPods() {
        balancer_.emplace(comparing(), plan_test::PodsByPool{{"web", pods(3)}});
        balancer_->tell(startLine(kFirstStart));
        EXPECT_TRUE(reports("reaches some"));
    }

    void failOnceReadyAgain(int containerStart) {
        startWithWarmPods();
        balancer_->tell(line(pod(0), 1s) + startLine(containerStart));
        pod(0).status = 503;
        visit(2);
    }

    // For twice as long as a failing pod takes.
    void expectNobodyTakenOut() const {
        EXPECT_FALSE(reports("out ", 24s)) << balancer_->log();
        EXPECT_THAT(report(), HasSubstr("reaches some busy"));
    }

    void expectNobodyNamed() const {
        EXPECT_FALSE(reports("127.0.0.1", 24s)) << balancer_->log();
        EXPECT_THAT(report(), HasSubstr("reaches some busy"));
    }

    // The algorithm or the bulkhead avoids the pod with the most exports, and so must a trial.
    void expectNobodyWaitsBehindExports(const plan::HaproxyModel& spec, int exports) {
        start(spec, [this](size_t index, const std::string& path) {
            if (path == "/export") {
                ++exportsAt_.at(index);
                exportsEnd_.wait(false);
            }
            return 200;
        });
        for (int i = 1; i <= exports; ++i) {
            clients_.emplace_back([this] { balancer_->get("/export"); });
            ASSERT_TRUE(plan_test::soon(
                [&] { return exportsAt_[0] + exportsAt_[1] + exportsAt_[2] == i; }));
        }
        const auto busiest = std::to_string(std::max_element(exportsAt_.begin(), exportsAt_.end()) -
                                            exportsAt_.begin());
        for (const auto end = steady_clock::now() + 16s; steady_clock::now() < end;
             sleep_for(30ms)) {
            const auto answer = balancer_->get("/");
            ASSERT_EQ(answer.status, 200);
            ASSERT_NE(answer.body, busiest);
        }
        EXPECT_THAT(report(), Not(HasSubstr("127.0.0.1")));
    }

    void expectNoErrors() const {
        for (int i = 0; i < 12; ++i) {
            EXPECT_EQ(balancer_->get("/").status, 200);
        }
    }

    std::array<std::mutex, 3> cpus_;
    std::array<std::atomic<int>, 3> exportsAt_{};
    std::atomic<bool> exportsEnd_ = false;
    std::vector<std::unique_ptr<support::HttpStub>> servers_;
    std::vector<int> ports_;
    std::optional<plan_test::Balancer> balancer_;
    std::vector<std::jthread> clients_;
};

TEST_F(OutliersInHaproxy, AFailingPodIsTakenOut) {
    start(comparing(api::Algorithm::LeastConnections), [](size_t index, const std::string& path) {
        sleep_for(index == 0 ? 0ms : 50ms);
        return firstFails(index, path);
    });
    visit(4);
    ASSERT_TRUE(reports(finding("out", ports_[0]))) << balancer_->log();
    expectNoErrors();
    balancer_->tell(plan::kHoldOutliers);
    EXPECT_TRUE(plan_test::soon([&] { return balancer_->get("/").status == 500; }));
}

TEST_F(OutliersInHaproxy, EveryCombinationIsValid) {
    for (const auto algorithm :
         {api::Algorithm::WeightedRoundRobin, api::Algorithm::SourceIPHash}) {
        auto spec = plan_test::withBreaker(comparing(algorithm));
        spec.resilience.retry.emplace();
        spec.resilience.bulkhead = {.maxConcurrentRequests = 8, .fair = true};
        spec.canary = plan::HaproxyCanary{.pool = {.name = "canary", .service = "shop-canary.ns"}};
        EXPECT_EQ(plan_test::haproxyRefuses(plan::haproxyConfig(spec)), "");
    }
}

using OutlierScenesInHaproxy = OutliersInHaproxy;

TEST_F(OutlierScenesInHaproxy, ASlowPodIsTakenOut) {
    start(comparing(), firstIsSlow);
    visit(60);
    EXPECT_TRUE(reports(finding("out", ports_[0], "slow"))) << balancer_->log();
}

TEST_F(OutlierScenesInHaproxy, WithADatabaseAFailingPodStaysUntilFullSlotsWouldBeKnown) {
    auto spec = comparing();
    spec.hasDatabase = true;
    start(spec, firstFails);
    visit(2);
    EXPECT_FALSE(reports("out ", 18s)) << balancer_->log();
    EXPECT_TRUE(reports(finding("out", ports_[0]))) << balancer_->log();
}

TEST_F(OutlierScenesInHaproxy, WithADatabaseASlowPodStaysUntilFullSlotsWouldBeKnown) {
    auto spec = comparing();
    spec.hasDatabase = true;
    start(spec, firstIsSlow);
    visit(60);
    EXPECT_FALSE(reports("out ", 21s)) << balancer_->log();
    EXPECT_TRUE(reports(finding("out", ports_[0], "slow"))) << balancer_->log();
}

TEST_F(OutlierScenesInHaproxy, NoVisitorIsSentToThePodWithMoreConnections) {
    expectNobodyWaitsBehindExports(comparing(api::Algorithm::LeastConnections), 1);
}

TEST_F(OutlierScenesInHaproxy, NoVisitorWaitsAtAFullBulkhead) {
    auto spec = comparing();
    spec.resilience.bulkhead = {.maxConcurrentRequests = 4};
    expectNobodyWaitsBehindExports(spec, 4);
}

TEST_F(OutlierScenesInHaproxy, ASlowPodIsTakenOutWithLeastConnectionsAndABulkhead) {
    auto spec = comparing(api::Algorithm::LeastConnections);
    spec.resilience.bulkhead = {.maxConcurrentRequests = 4};
    start(spec, firstIsSlow);
    visit(4);
    EXPECT_TRUE(reports(finding("out", ports_[0], "slow"))) << balancer_->log();
}

TEST_F(OutlierScenesInHaproxy, RetriesDoNotHideAFailingPod) {
    auto spec = comparing();
    spec.resilience.retry = api::Retry{.baseMilliseconds = 0, .budgetPercent = 100};
    start(spec, firstFails);
    visit(2);
    EXPECT_TRUE(reports(finding("out", ports_[0]))) << balancer_->log();
}

TEST_F(OutlierScenesInHaproxy, TheOnlyPodOfAZoneIsComparedWithOtherZones) {
    auto spec = comparing(api::Algorithm::WeightedRoundRobin);
    spec.resilience.retry.emplace();
    spec.pools.clear();
    plan_test::PodsByPool zones;
    for (const std::string zone : {"zone-a", "zone-b", "zone-c"}) {
        spec.pools.push_back({.name = zone, .service = zone + ".ns"});
        zones[zone] = pods(1, zone);
    }
    pod(0).status = 500;
    balancer_.emplace(spec, zones);
    visit(2);
    ASSERT_TRUE(reports(finding("out", pod(0).port()))) << balancer_->log();
    expectNoErrors();
}

TEST_F(OutlierScenesInHaproxy, TwoOfSixAreTakenOutAndOneReturnsWhenAPeerIsLost) {
    start(
        comparing(),
        [](size_t index, const std::string& /*path*/) { return index < 2 ? 500 : 200; }, 6);
    visit(2);
    ASSERT_TRUE(reports(finding("out", ports_[0])) && reports(finding("out", ports_[1])));
    servers_.pop_back();
    EXPECT_TRUE(plan_test::soon([&] { return balancer_->get("/").status == 500; }));
    EXPECT_THAT(report(), HasSubstr("out "));
}

TEST_F(OutlierScenesInHaproxy, OneOfTwoIsOnlyNamed) {
    start(comparing(), firstFails, 2);
    visit(2);
    expectNobodyTakenOut();
    EXPECT_TRUE(reports(finding("suspect", ports_[0])));
}

// Three paths in turn over three pods in turn: one pod gets every request for the broken one.
TEST_F(OutlierScenesInHaproxy, ABrokenUrlTakesNobodyOut) {
    start(comparing(),
          [](size_t /*index*/, const std::string& path) { return path == "/broken" ? 500 : 200; });
    visit(1, {"/", "/cart", "/broken"});
    expectNobodyNamed();
}

TEST_F(OutlierScenesInHaproxy, LockWaitsTakeNobodyOut) {
    start(comparing(), [](size_t /*index*/, const std::string& path) {
        sleep_for(path == "/locked" ? 4s : 0s);
        return 200;
    });
    visit(30, {"/", "/locked"});
    expectNobodyNamed();
}

// With round robin, the whole queue forms at the pod that is a little slower.
TEST_F(OutlierScenesInHaproxy, SaturatedCpusTakeNobodyOut) {
    start(comparing(), [this](size_t index, const std::string& /*path*/) {
        const std::lock_guard cpu(cpus_.at(index));
        sleep_for(index == 0 ? 150ms : 100ms);
        return 200;
    });
    visit(50);
    expectNobodyNamed();
}

TEST_F(OutlierScenesInHaproxy, AHotClientWithSourceIPHashTakesNobodyOut) {
    start(comparing(api::Algorithm::SourceIPHash),
          [](size_t /*index*/, const std::string& path) { return path == "/hot" ? 503 : 200; });
    visit(2, {"/hot"});
    clients_.emplace_back([this](const std::stop_token& stop) {
        for (int turn = 0; !stop.stop_requested(); ++turn) {
            balancer_->get("/", "GET", "127.0.0." + std::to_string(2 + turn % 200));
            sleep_for(30ms);
        }
    });
    expectNobodyTakenOut();
}

TEST_F(OutlierScenesInHaproxy, APodThatWarmsUpStays) {
    balancer_.emplace(comparing(), plan_test::PodsByPool{{"web", pods(3)}});
    pod(0).status = 503;
    balancer_->tell(line(pod(0), 1s));
    visit(2);
    expectNobodyTakenOut();
    EXPECT_THAT(report(), Not(HasSubstr("suspect")));
}

TEST_F(OutlierScenesInHaproxy, APodWarmsUpAgainAfterARestart) {
    failOnceReadyAgain(kFirstStart + 1);
    expectNobodyTakenOut();
}

TEST_F(OutlierScenesInHaproxy, APodThatWasOnlyUnreadyIsWarm) {
    failOnceReadyAgain(kFirstStart);
    EXPECT_TRUE(reports(finding("out", pod(0).port()))) << balancer_->log();
}

TEST_F(OutlierScenesInHaproxy, APodThatReturnsWarmsUpUntilAnOperatorRulesOutARestart) {
    startWithWarmPods();
    pod(0).healthStatus = 503;
    sleep_for(5s);
    pod(0).status = 503;
    pod(0).healthStatus = 200;
    visit(2);
    sleep_for(24s);  // asking for the report would count as the operator's poll
    EXPECT_THAT(report(), Not(HasSubstr("out ")));
    EXPECT_TRUE(reports(finding("out", pod(0).port()), 45s)) << balancer_->log();
}

TEST_F(OutlierScenesInHaproxy, AnIdleBalancerReportsOnlyWhetherItReachesPods) {
    start(comparing(), firstFails);
    ASSERT_TRUE(reports("reaches some"));
    EXPECT_EQ(report(), "reaches some idle ");
    servers_.clear();
    EXPECT_TRUE(reports("reaches none"));
}

}  // namespace
}  // namespace haproxy_outliers_test
