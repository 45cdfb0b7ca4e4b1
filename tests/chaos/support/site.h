// A World with a database and two workers, in which the run kills the database primary. Its helpers
// give the application a weakness for the run to find.
#pragma once

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "base/json.h"
#include "chaos/support/world.h"

namespace chaos::fake {

class Site : public World {
  public:
    explicit Site(int webPods = 3) {
        pods = fake::pods(webPods);
        app = usualApp(webPods);
        app->hasDatabase = true;
        for (int i = 0; i < 3; ++i) {
            auto& member = pods.emplace_back(pod(50 + i));
            member.tier = "database";
            member.name = "shop-pg-" + std::to_string(i);
            member.role = i == 0 ? "Primary" : "Replica";
        }
        for (int i = 0; i < 2; ++i) {
            auto& worker = pods.emplace_back(pod(60 + i));
            worker.tier = "workers";
            worker.worker = "mail";
            worker.name = "shop-mail-" + std::to_string(i);
        }
        run.spec.target = {.tier = "Database", .role = "Primary", .zone = "", .count = 1};
        run.spec.expectations = {};
        run.spec.expectations.maxErrorSeconds = 30;
        run.spec.safety.maxTargetsPercent = 50;
        run.spec.safety.abortAfterSeconds = 600;
        run.spec.safety.replaceBrokenPods = true;
    }

    void targetWebPod() { run.spec.target = {}; }

    // Returns the time since the run recorded its intent to inject the fault; negative before that.
    std::chrono::seconds age(base::WallTime moment) const {
        return run.status.intentAt
                   ? std::chrono::floor<std::chrono::seconds>(moment - *run.status.intentAt)
                   : -1s;
    }

    // Fails `count` requests in each second whose age() satisfies `when`.
    void failWhile(const std::function<bool(std::chrono::seconds)>& when, int64_t count = 50,
                   probe::Outcome how = probe::Outcome::Status5xx) {
        traffic = [=, this](probe::Second& second, const World&) {
            if (when(age(startOf(second)))) {
                fail(second, count, how);
                second.firstErrorMs = second.second * 1000;
                second.lastErrorMs = second.second * 1000 + 900;
            }
        };
    }

    // Counts the tier's pods that existed before the run.
    int64_t oldPods(const std::string& tier) const {
        return std::ranges::count_if(
            pods, [&](const topology::Pod& one) { return one.tier == tier && !one.createdAt; });
    }

    void addJourney(const std::string& json) {
        const auto journey = api::parseChaosJourney(base::parseJson(json).value()).value();
        (journey.closingCheck ? run.spec.load.closingChecks : run.spec.load.journeys)
            .push_back(journey);
    }

    // Adds ten orders a second, and a closing check whose total is off by `difference`.
    void countOrders(const std::function<int64_t()>& difference) {
        addJourney(R"({"name": "order", "steps": [{"name": "post", "path": "/orders"}]})");
        addJourney(R"({"name": "books", "closingCheck": true,
                       "steps": [{"name": "sum", "path": "/sum", "expectBody": "n={{succeeded.order}}"}]})");
        traffic = [](probe::Second& second, const World&) {
            second.tallies["order"] = second.tallies["order/post"] = {10, 0};
        };
        closing = [=, this](const World&) {
            return probe::ClosingAttempt{.counted = {10 * std::ssize(seconds()) + difference()},
                                         .steady = true};
        };
    }

    // Finishes the run and returns its verdict and reason, followed by the reasons of its findings.
    std::string outcome() {
        runToEnd();
        const auto& status = run.status;
        std::string out =
            status.verdict ? api::word(status.verdict) + " " + status.reason : "no verdict";
        for (const auto& finding : status.findings) {
            out += ", " + finding.reason;
        }
        return out;
    }
};

}  // namespace chaos::fake
