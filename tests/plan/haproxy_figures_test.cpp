// How well the rendered HAProxy does what it promises, as figures: shares, movement, tails,
// amplification. What is asserted is the promise with room to spare; the figures are printed.
#include <gmock/gmock.h>

#include <algorithm>
#include <cstdio>
#include <iostream>

#include "plan/balancing.h"
#include "support/crowd.h"

namespace {

using namespace plan_test;
using plan::HaproxyModel;
using Clock = std::chrono::steady_clock;

constexpr size_t kPods = 8;

double milliseconds(Clock::duration span) {
    return std::chrono::duration<double, std::milli>(span).count();
}

double percentile(std::vector<double> values, double share) {
    std::sort(values.begin(), values.end());
    auto rank = static_cast<size_t>(share * static_cast<double>(values.size()));
    return values.at(std::min(rank, values.size() - 1));
}

// Addresses of clients, all different.
std::string client(int number) {
    return "127." + std::to_string(number / 200 + 1) + "." + std::to_string(number % 200 + 1) +
           "." + std::to_string(number * 7 % 250 + 1);
}

std::vector<std::string> podsOf(const Balancer& balancer, int clients) {
    std::vector<std::string> out;
    for (int i = 0; i < clients; ++i) {
        out.push_back(balancer.get("/", "GET", client(i)).body);
    }
    return out;
}

class Figures : public Balancing {
  protected:
    // The smallest and the largest share of a pod, in parts of the ideal one.
    std::pair<double, double> spread(const std::string& name, int sent) {
        double ideal = static_cast<double>(sent) / static_cast<double>(pods_.size());
        double least = 1e9;
        double most = 0;
        for (const auto& pod : pods_) {
            double share = pod->hits() / ideal;
            least = std::min(least, share);
            most = std::max(most, share);
        }
        std::printf("%s over %zu pods, %d requests: shares %.2f to %.2f of the ideal\n",
                    name.c_str(), pods_.size(), sent, least, most);
        return {least, most};
    }
};

TEST_F(Figures, SpreadOfRoundRobin) {
    Balancer balancer(model(), {{"web", pods(kPods)}});
    podsOf(balancer, 400);
    auto [least, most] = spread("RoundRobin", 400);
    EXPECT_EQ(least, 1.0);
    EXPECT_EQ(most, 1.0);
}

// From 3.2 on, HAProxy draws among pods with equally few requests. A share then deviates by 10 % in
// 400 requests, and by 1.6 % in these.
TEST_F(Figures, SpreadOfLeastConnections) {
    constexpr int kRequests = 16000;
    Balancer balancer(model(api::Algorithm::LeastConnections), {{"web", pods(kPods)}});
    podsOf(balancer, kRequests);
    auto [least, most] = spread("LeastConnections", kRequests);
    EXPECT_GE(least, 0.9);
    EXPECT_LE(most, 1.1);
}

TEST_F(Figures, SpreadOfWeightedRoundRobin) {
    auto zones = model(api::Algorithm::WeightedRoundRobin);
    zones.pools = {{.name = "zone-a", .service = "a", .weight = 300},
                   {.name = "zone-b", .service = "b", .weight = 100}};
    auto a = pods(kPods / 2, "a");
    auto b = pods(kPods / 2, "b");
    Balancer balancer(zones, {{"zone-a", a}, {"zone-b", b}});
    podsOf(balancer, 400);
    int heavy = 0;
    for (const auto* one : a) {
        heavy += one->hits();
    }
    std::printf(
        "WeightedRoundRobin 300:100 over 4 + 4 pods: the heavy zone got %.3f, ideal 0.750\n",
        heavy / 400.0);
    EXPECT_EQ(heavy, 300);
}

TEST_F(Figures, SpreadOfSourceIPHash) {
    Balancer balancer(model(api::Algorithm::SourceIPHash), {{"web", pods(kPods)}});
    podsOf(balancer, 800);
    auto [least, most] = spread("SourceIPHash", 800);
    EXPECT_GE(least, 0.3);
    EXPECT_LE(most, 2.5);
}

TEST_F(Figures, SourceIPHashMovesOneInNWhenAPodComesOrGoes) {
    constexpr int kClients = 800;
    auto nine = pods(kPods + 1);
    auto eight = std::vector<const Pod*>(nine.begin(), nine.end() - 1);
    auto hash = model(api::Algorithm::SourceIPHash);
    std::vector<std::string> with8;
    std::vector<std::string> with9;
    {
        Balancer balancer(hash, {{"web", eight}});
        with8 = podsOf(balancer, kClients);
    }
    {
        Balancer balancer(hash, {{"web", nine}});
        with9 = podsOf(balancer, kClients);
    }
    const std::string& newcomer = nine.back()->name();
    int moved = 0;
    for (size_t i = 0; i < with8.size(); ++i) {
        if (with8[i] != with9[i]) {
            ++moved;
            // Read the other way round it is what a pod that goes leaves behind.
            EXPECT_EQ(with9[i], newcomer) << "only the clients of the pod that comes or goes move";
        }
    }
    double share = static_cast<double>(moved) / kClients;
    std::printf("SourceIPHash, 8 -> 9 -> 8 pods: %.3f of the clients moved, ideal %.3f\n", share,
                1.0 / 9);
    EXPECT_GT(share, 0.25 / 9);
    EXPECT_LT(share, 3.0 / 9);
}

// p99 of 200 requests while one pod of eight answers only when all are sent.
double p99WithASlowPod(const Balancer& balancer, Pod& slow,
                       const std::function<std::shared_future<Answer>()>& begin) {
    constexpr int kRequests = 200;
    slow.hold();
    std::vector<double> spans;
    std::vector<std::pair<Clock::time_point, std::shared_future<Answer>>> hanging;
    for (int i = 0; i < kRequests; ++i) {
        int before = slow.hits();
        auto sent = Clock::now();
        auto answer = begin();
        EXPECT_TRUE(soon([&] { return done(answer) || slow.hits() > before; }));
        if (slow.hits() > before) {
            hanging.emplace_back(sent, answer);
        } else {
            spans.push_back(milliseconds(Clock::now() - sent));
        }
    }
    slow.release();
    for (const auto& [sent, answer] : hanging) {
        EXPECT_EQ(answer.get().status, 200);
        spans.push_back(milliseconds(Clock::now() - sent));
    }
    EXPECT_EQ(balancer.get("/").status, 200);
    return percentile(spans, 0.99);
}

TEST_F(Figures, LeastConnectionsBeatsRoundRobinWithOneSlowPod) {
    double robin = 0;
    double least = 0;
    {
        Balancer balancer(model(), {{"web", pods(kPods)}});
        robin = p99WithASlowPod(balancer, pod(0), [&] { return begin(balancer); });
        for (auto& one : waiting_) {
            one.wait();
        }
    }
    {
        Balancer balancer(model(api::Algorithm::LeastConnections), {{"web", pods(kPods, "q")}});
        least = p99WithASlowPod(balancer, pod(kPods), [&] { return begin(balancer); });
        for (auto& one : waiting_) {
            one.wait();
        }
    }
    std::printf("one slow pod of 8, p99: RoundRobin %.1f ms, LeastConnections %.1f ms\n", robin,
                least);
    EXPECT_LT(least, robin);
}

TEST_F(Figures, SixtyPercentOfErrorsOpenTheBreakerAndAnOpenOneAnswersByItself) {
    Balancer balancer(withBreaker(model()), {{"web", pods(5)}});
    for (size_t i : {0U, 2U, 4U}) {
        pod(i).status = 500;
    }
    int sent = 0;
    while (balancer.admin("/circuit").body.find("state 0") != std::string::npos && sent < 200) {
        balancer.get("/");
        ++sent;
    }
    int before = hits();
    std::vector<double> spans;
    for (int i = 0; i < 20; ++i) {
        auto begun = Clock::now();
        EXPECT_EQ(balancer.get("/").status, 503);
        spans.push_back(milliseconds(Clock::now() - begun));
    }
    std::printf("60 %% errors: open after %d requests; open, an answer takes %.2f ms (median)\n",
                sent, percentile(spans, 0.5));
    // Ten are the least to judge by; the next one is where it is judged.
    EXPECT_LE(sent, 12);
    EXPECT_EQ(hits(), before) << "an open breaker does not touch the pods";
}

TEST_F(Figures, TheBulkheadBoundsEveryPod) {
    auto bounded = model();
    bounded.balancers = 2;
    bounded.resilience.bulkhead = {.maxConcurrentRequests = 4, .maxPendingRequests = 100};
    Balancer balancer(bounded, {{"web", pods(4)}});
    for (size_t i = 0; i < 4; ++i) {
        pod(i).hold();
    }
    std::vector<std::shared_future<Answer>> all;
    for (int i = 0; i < 30; ++i) {
        all.push_back(begin(balancer));
    }
    ASSERT_TRUE(soon([&] {
        auto metrics = balancer.admin("/metrics").body;
        return metrics.find("haproxy_backend_current_queue{proxy=\"web\"} 22") != std::string::npos;
    })) << "8 at the pods, the others wait";
    for (size_t i = 0; i < 4; ++i) {
        pod(i).release();
    }
    int most = 0;
    for (auto& answer : all) {
        EXPECT_EQ(answer.get().status, 200);
    }
    for (const auto& one : pods_) {
        most = std::max(most, one->mostAtOnce());
        EXPECT_LE(one->mostAtOnce(), 2) << "half of 4: there are two balancers";
    }
    std::printf("bulkhead of 4 at two balancers, 30 requests at once: at most %d at one pod\n",
                most);
}

// One after another, and many at once: what is under way has been allowed but not spent yet.
TEST_F(Figures, RetriesAmplifyByTheirBudgetWhileHalfOfThePodsFail) {
    auto again = model();
    again.resilience.retry = api::Retry{.attempts = 3, .baseMilliseconds = 1, .budgetPercent = 20};
    constexpr int kSent = 1000;
    for (int visitors : {1, 16}) {
        pods_.clear();
        Balancer balancer(again, {{"web", pods(4)}});
        pod(0).status = 500;
        pod(2).status = 503;
        support::crowd({.to = {balancer.port()}, .clients = visitors, .requests = kSent});
        double amplification = static_cast<double>(hits()) / kSent;
        std::printf("half of the pods fail, a budget of 20 %%, %d visitors: amplification %.3f\n",
                    visitors, amplification);
        // Ten more come from the reserve that a quiet time has filled, and the last ones may retry
        // thrice.
        EXPECT_LE(hits(), kSent + kSent / 5 + 10 + 3 * visitors);
        EXPECT_GT(hits(), kSent + kSent / 10);
    }
}

}  // namespace
