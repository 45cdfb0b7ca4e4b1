// A fixture with stub web pods behind a real HAProxy. Tests are skipped without haproxy.
#pragma once

#include <gtest/gtest.h>

#include <chrono>
#include <future>
#include <memory>
#include <string>
#include <vector>

#include "plan/balancer.h"

namespace plan_test {

class Balancing : public testing::Test {
  protected:
    void SetUp() override {
        if (haproxyBinary().empty()) {
            GTEST_SKIP() << "haproxy is not installed (tests/setup/install test)";
        }
    }

    void TearDown() override {
        for (auto& pod : pods_) {
            pod->release();
        }
        for (auto& one : waiting_) {
            one.wait();
        }
    }

    std::vector<const Pod*> pods(size_t count, const std::string& prefix = "p") {
        std::vector<const Pod*> out;
        for (size_t i = 0; i < count; ++i) {
            pods_.push_back(std::make_unique<Pod>(prefix + std::to_string(i + 1)));
            out.push_back(pods_.back().get());
        }
        return out;
    }

    Pod& pod(size_t index) { return *pods_[index]; }

    int hits() const {
        int out = 0;
        for (const auto& pod : pods_) {
            out += pod->hits();
        }
        return out;
    }

    // Starts a request in the background.
    std::shared_future<Answer> begin(const Balancer& balancer, const std::string& path = "/") {
        auto visit = [&balancer, path] { return balancer.get(path); };
        waiting_.push_back(std::async(std::launch::async, visit).share());
        return waiting_.back();
    }

    // Returns the line for Balancer::tell() that describes a pod which became ready `ago`.
    static std::string line(const Pod& pod, std::chrono::seconds ago, const char* pool = "web") {
        return told(pod, secondsAt(ago), pool);
    }

    // Returns the line for a terminating pod whose grace period ended `gone` ago (negative: ends
    // later).
    static std::string going(const Pod& pod,
                             std::chrono::seconds gone = std::chrono::seconds(-30)) {
        return told(pod, -secondsAt(gone), "web");
    }

    static plan::HaproxyModel model(api::Algorithm algorithm = api::Algorithm::RoundRobin) {
        return {.app = "shop",
                .pools = {{.name = "web", .service = "shop-web.ns"}},
                .algorithm = algorithm};
    }

    std::vector<std::unique_ptr<Pod>> pods_;
    std::vector<std::shared_future<Answer>> waiting_;

  private:
    static int64_t secondsAt(std::chrono::seconds ago) {
        auto since = std::chrono::system_clock::now().time_since_epoch() - ago;
        return std::chrono::duration_cast<std::chrono::seconds>(since).count();
    }

    static std::string told(const Pod& pod, int64_t since, const char* pool) {
        return std::string(pool) + " 127.0.0.1 " + std::to_string(pod.port()) + " " +
               std::to_string(since) + "\n";
    }
};

inline bool done(const std::shared_future<Answer>& answer) {
    return answer.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

// Adds a circuit breaker. Its window is long because counts that span two windows are estimates.
inline plan::HaproxyModel withBreaker(plan::HaproxyModel model, int64_t openSeconds = 60) {
    model.resilience.circuitBreaker = api::CircuitBreaker{.errorRatePercent = 50,
                                                          .windowSeconds = 3600,
                                                          .minimumRequests = 10,
                                                          .openSeconds = openSeconds,
                                                          .halfOpenRequests = 2};
    return model;
}

}  // namespace plan_test
