// An open-loop overload scenario: visitors with a cookie and a crawler without one, each at a
// steady rate. It blocks until every request is answered, and calls `send` from many threads at
// once.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <future>
#include <string>
#include <thread>
#include <vector>

#include "support/http_ask.h"

namespace support {

struct OverloadScene {
    std::vector<std::string> visitors;  // The visitors' source addresses.
    std::vector<std::string> crawlers;
    int seconds = 6;
    int visitorsPerSecond = 10;
    int crawlsPerSecond = 100;  // a multiple of the visitors' rate
};

struct OverloadOutcome {
    int visits = 0;
    int visitorsFailed = 0;
    double p95Seconds = 0;  // The 95th percentile latency of the served visits.
    int crawls = 0;
    int crawlsServed = 0;
    int crawlsTurnedAway = 0;  // The crawler's requests that got 429.

    void print(const std::string& title) const {
        std::printf(
            "%-34s visitors failed: %2d of %d, p95 %.2f s; crawler served: %d of %d, 429: %d\n",
            title.c_str(), visitorsFailed, visits, p95Seconds, crawlsServed, crawls,
            crawlsTurnedAway);
    }
};

// `send` gets each request with its sequence number, counted separately for visits and crawls.
inline OverloadOutcome playOverload(const OverloadScene& scene,
                                    const std::function<Answer(const Ask&, size_t)>& send) {
    using Clock = std::chrono::steady_clock;
    struct Result {
        int status;
        double seconds;
    };
    std::vector<std::future<Result>> visits;
    std::vector<std::future<Result>> crawls;
    const auto start = [&](auto& kind, const std::vector<std::string>& from, const char* headers) {
        const size_t number = kind.size();
        const Ask request{.from = from[number % from.size()], .headers = headers};
        kind.push_back(std::async(std::launch::async, [&send, request, number] {
            const auto sent = Clock::now();
            const int status = send(request, number).status;
            return Result{status, std::chrono::duration<double>(Clock::now() - sent).count()};
        }));
    };
    const auto began = Clock::now();
    for (int i = 0; i < scene.seconds * scene.crawlsPerSecond; ++i) {
        std::this_thread::sleep_until(began + std::chrono::microseconds(1'000'000) * i /
                                                  scene.crawlsPerSecond);
        start(crawls, scene.crawlers, "");
        if (i % (scene.crawlsPerSecond / scene.visitorsPerSecond) == 0) {
            start(visits, scene.visitors, "Cookie: visitor=known\r\n");
        }
    }

    OverloadOutcome out;
    std::vector<double> times;
    for (auto& visit : visits) {
        const auto result = visit.get();
        ++out.visits;
        if (result.status == 200) {
            times.push_back(result.seconds);
        } else {
            ++out.visitorsFailed;
        }
    }
    for (auto& crawl : crawls) {
        const int status = crawl.get().status;
        ++out.crawls;
        out.crawlsServed += status == 200 ? 1 : 0;
        out.crawlsTurnedAway += status == 429 ? 1 : 0;
    }
    std::sort(times.begin(), times.end());
    out.p95Seconds = times.empty() ? 0 : times[times.size() * 95 / 100];
    return out;
}

}  // namespace support
