// Scaling by requests on a simulated clock: seeded visitors, two balancers, the operator's own
// readings and the planner's floor.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <deque>
#include <functional>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/objects.h"
#include "plan/web/floor.h"
#include "reconcile/levels.h"

namespace surge_test {
namespace {

using namespace std::chrono_literals;
using base::Json;

constexpr int kTicksOfASecond = 10;
constexpr int64_t kThreads = 4;
constexpr double kServiceSeconds = 0.25;
constexpr double kPodRate = kThreads / kServiceSeconds;
constexpr int64_t kPending = 100;
constexpr unsigned kSeeds = 8;

// What holds at one moment.
struct Conditions {
    double rate = 0;
    double slowdown = 1;
    double coldSlowdown = 1;  // of the pods that the scaler has added
    bool zoneIsLost = false;  // half of the first pods, and the second balancer
    bool balancerRestarts = false;
    double quickErrorRate = 0;  // further requests, which the pods answer with 500 at once
};

struct Scene {
    const char* name;
    int64_t pods;
    // By the seconds since the event, which are negative before it.
    std::function<Conditions(double)> at;
    int64_t target = 3;
    std::optional<api::Bulkhead> bulkhead = {};
    // Above 0, every request waits that long for an outside service, and needs no thread meanwhile.
    int outsideSeconds = 0;
};

class SimulatedShop {
  public:
    // Without totals, the scaler sees only the requests in flight.
    SimulatedShop(Scene scene, unsigned seed, bool hasTotals)
        : scene_(std::move(scene)),
          hasTotals_(hasTotals),
          random_(seed),
          app_(plan_test::app(R"({"image":"shop:1","autoscaling":{"minReplicas":)" +
                              std::to_string(scene_.pods) +
                              R"(,"maxReplicas":400,"targetConcurrentRequests":)" +
                              std::to_string(scene_.target) + "}}")),
          readyAt_(static_cast<size_t>(scene_.pods), now_ - 1h),
          tick_(-(20 + 2 * scene_.outsideSeconds) * kTicksOfASecond - static_cast<int>(seed)) {
        app_.resilience.bulkhead = scene_.bulkhead;
    }

    // The most pods that were asked for until then.
    int64_t runUntil(int second) {
        for (; tick_ < second * kTicksOfASecond; ++tick_) {
            now_ += 100ms;
            const auto conditions = scene_.at(static_cast<double>(tick_) / kTicksOfASecond);
            serve(conditions);
            if (poll(conditions) || now_ >= requeueAt_) {
                reconcile(conditions);
            }
        }
        return std::ssize(readyAt_);
    }

    int64_t floor() const { return floor_; }

  private:
    bool isReady(size_t pod, const Conditions& conditions) const {
        return readyAt_[pod] <= now_ &&
               !(conditions.zoneIsLost && static_cast<int64_t>(pod) < scene_.pods / 2);
    }

    // The requests that the pods take at once.
    int64_t roomOf(int64_t pods) const {
        if (scene_.bulkhead) {
            return pods * scene_.bulkhead->maxConcurrentRequests;
        }
        return scene_.outsideSeconds > 0 ? 1'000'000 : 2 * kThreads * pods;
    }

    // Returns the requests whose wait for the outside service ends in this tick.
    int64_t waitOutside(int64_t pods) {
        const int64_t started = std::max<int64_t>(std::min(inside_, roomOf(pods)) - outside_, 0);
        startedOutside_.push_back(started);
        outside_ += started;
        if (std::ssize(startedOutside_) < scene_.outsideSeconds * kTicksOfASecond) {
            return 0;
        }
        const int64_t ended = startedOutside_.front();
        startedOutside_.pop_front();
        outside_ -= ended;
        return ended;
    }

    void serve(const Conditions& conditions) {
        int64_t pods = 0;
        double speed = 0;
        for (size_t pod = 0; pod < readyAt_.size(); ++pod) {
            if (isReady(pod, conditions)) {
                ++pods;
                speed += static_cast<int64_t>(pod) < scene_.pods ? 1 : 1 / conditions.coldSlowdown;
            }
        }
        const double chance = speed / static_cast<double>(pods) /
                              (kServiceSeconds * conditions.slowdown * kTicksOfASecond);
        const int64_t served = scene_.outsideSeconds > 0
                                   ? waitOutside(pods)
                                   : std::binomial_distribution<int64_t>(
                                         std::min(inside_, pods * kThreads), chance)(random_);
        int64_t arrived =
            std::poisson_distribution<int64_t>(conditions.rate / kTicksOfASecond)(random_);
        inside_ = std::min(
            inside_ - served + arrived,
            roomOf(pods) + (scene_.bulkhead ? scene_.bulkhead->maxPendingRequests : kPending));
        arrived += std::lround(conditions.quickErrorRate / kTicksOfASecond);
        const double second = conditions.zoneIsLost ? 0 : 0.5;
        const plan::RequestTotals ofSecond{
            .arrived = std::binomial_distribution<int64_t>(arrived, second)(random_),
            .served = std::binomial_distribution<int64_t>(served, second)(random_)};
        totals_[0].arrived += arrived - ofSecond.arrived;
        totals_[0].served += served - ofSecond.served;
        totals_[1].arrived += ofSecond.arrived;
        totals_[1].served += ofSecond.served;
        if (conditions.balancerRestarts) {
            totals_[1] = {};
        }
    }

    // True: it causes a reconcile.
    bool poll(const Conditions& conditions) {
        const auto phase = (now_.time_since_epoch() / 100ms) % kTicksOfASecond;
        const size_t balancer = phase == 0 ? 0 : 1;
        if ((phase != 0 && phase != 4) || balancer >= polls_.size()) {
            return false;
        }
        Json body{{"inFlight", conditions.zoneIsLost ? inside_ : inside_ / 2}, {"queued", 0}};
        if (hasTotals_) {
            body["arrived"] = totals_.at(balancer).arrived;
            body["served"] = totals_.at(balancer).served;
        }
        return (balancer == 0 || !conditions.zoneIsLost) &&
               book_.add(key_, polls_[balancer], {200, base::dumpJson(body)}, now_);
    }

    Json readyPod(const char* tier, size_t number, base::WallTime since) const {
        auto out = plan::childOf(app_, "v1", "Pod", tier + std::to_string(number), tier);
        out["status"] = {{"phase", "Running"}, {"podIP", "10.0.0.1"}};
        out["status"]["conditions"][0] = {
            {"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", base::formatTime(since)}};
        return out;
    }

    void reconcile(const Conditions& conditions) {
        plan::Observed seen{.children = {}, .now = now_};
        for (size_t pod = 0; pod < readyAt_.size(); ++pod) {
            if (isReady(pod, conditions)) {
                seen.children.push_back(readyPod("web", pod, readyAt_[pod]));
            }
        }
        for (size_t balancer = 0; balancer < totals_.size(); ++balancer) {
            seen.children.push_back(readyPod("loadBalancer", balancer, now_));
        }
        polls_ = plan::floorPolls(app_, seen);
        seen.levels = book_.record(key_, polls_, seen);
        const auto floor = plan::floorOf(app_, seen).value();
        // The stored status has whole seconds.
        app_.status.web.edit().scaling =
            api::fromJson<api::ScalingStatus>(api::toJson(*floor.status));
        floor_ = floor.replicas;
        requeueAt_ = now_ + floor.requeueAfter.value_or(1h);
        readyAt_.resize(std::max(readyAt_.size(), static_cast<size_t>(floor_)), now_ + 3s);
    }

    Scene scene_;
    bool hasTotals_;
    std::mt19937_64 random_;
    api::ScalableApp app_;
    kube::ObjectKey key_{"ns", "shop"};
    base::WallTime now_ = plan_test::clockStart();
    base::WallTime requeueAt_;
    std::vector<base::WallTime> readyAt_;
    int tick_;
    int64_t inside_ = 0;
    int64_t outside_ = 0;  // of those inside
    std::deque<int64_t> startedOutside_;
    int64_t floor_ = 0;
    std::array<plan::RequestTotals, 2> totals_;
    reconcile::LevelTracker book_;
    std::vector<plan::PodRequest> polls_;
};

Scene tenfold(int64_t pods, double rate, double coldSlowdown = 1) {
    return {"tenfold", pods, [=](double time) {
                return Conditions{.rate = time < 0 ? rate : 10 * rate,
                                  .coldSlowdown = coldSlowdown};
            }};
}

TEST(SurgeScaling, ATenfoldStepHasEnoughPodsAfterSixSecondsAndAtMostTwiceThat) {
    for (const auto& [pods, rate] : {std::pair{2, 6.0}, {2, 10.0}, {10, 70.0}}) {
        const auto enough = static_cast<int64_t>(std::ceil(10 * rate / kPodRate));
        for (unsigned seed = 0; seed < kSeeds; ++seed) {
            SCOPED_TRACE(std::to_string(rate) + " a second, seed " + std::to_string(seed));
            SimulatedShop shop(tenfold(pods, rate), seed, true);
            shop.runUntil(6);
            EXPECT_GE(shop.floor(), enough);
            EXPECT_LE(shop.runUntil(15), 2 * enough);
            EXPECT_GE(shop.floor(), enough);
        }
    }
}

TEST(SurgeScaling, AFullBulkheadWithAShortQueueDoesNotHideTheNeed) {
    auto scene = tenfold(2, 20);
    scene.bulkhead = api::Bulkhead{.maxConcurrentRequests = 2 * kThreads, .maxPendingRequests = 4};
    const auto enough = static_cast<int64_t>(std::ceil(200 / kPodRate));
    for (unsigned seed = 0; seed < kSeeds; ++seed) {
        SimulatedShop shop(scene, seed, true);
        EXPECT_GE(shop.runUntil(6), enough) << seed;
        EXPECT_LE(shop.runUntil(15), 2 * enough) << seed;
    }
}

TEST(SurgeScaling, LongRequestsGetEnoughPodsAndAtMostTwiceThat) {
    constexpr int64_t kTarget = 20;
    const api::Bulkhead twiceTheTarget{.maxConcurrentRequests = 2 * kTarget};
    for (const auto& [seconds, rate] : {std::pair{5, 20}, {5, 60}, {30, 20}}) {
        for (const auto& bulkhead : {std::optional<api::Bulkhead>(), {twiceTheTarget}}) {
            const Scene scene{
                .name = "long requests",
                .pods = 3,
                .at = [after = static_cast<double>(rate)](
                          double time) { return Conditions{.rate = time < 0 ? 2 : after}; },
                .target = kTarget,
                .bulkhead = bulkhead,
                .outsideSeconds = seconds};
            const int64_t enough = seconds * rate / kTarget;
            for (unsigned seed = 0; seed < kSeeds; ++seed) {
                SCOPED_TRACE(testing::Message() << seconds << " s, " << rate << " a second, seed "
                                                << seed << (bulkhead ? ", bulkhead" : ""));
                const int64_t most = SimulatedShop(scene, seed, true).runUntil(seconds + 30);
                EXPECT_LE(most, 2 * enough);
                EXPECT_GE(most, enough * 9 / 10);
            }
        }
    }
}

TEST(SurgeScaling, RepeatedQuickErrorsGetAtMostTwiceThePodsThatAreNeeded) {
    const api::Bulkhead tight{.maxConcurrentRequests = 8};
    for (const auto& bulkhead : {std::optional<api::Bulkhead>(), {tight}}) {
        // 18 requests are in flight, so three pods are enough.
        const Scene scene{.name = "quick errors",
                          .pods = 3,
                          .at =
                              [](double time) {
                                  return Conditions{.rate = 18,
                                                    .quickErrorRate = time < 0 ? 0. : 600};
                              },
                          .target = 7,
                          .bulkhead = bulkhead,
                          .outsideSeconds = 1};
        for (unsigned seed = 0; seed < kSeeds; ++seed) {
            EXPECT_LE(SimulatedShop(scene, seed, true).runUntil(30), 6) << seed;
        }
    }
}

TEST(SurgeScaling, ColdPodsAreNoReasonForAnotherJump) {
    for (unsigned seed = 0; seed < kSeeds; ++seed) {
        EXPECT_LE(SimulatedShop(tenfold(2, 10, 8), seed, true).runUntil(15), 14) << seed;
    }
}

TEST(SurgeScaling, TheFloorOutlastsAShortSurgeByTheStabilizationWindow) {
    SimulatedShop shop(
        {"short", 2,
         [](double time) { return Conditions{.rate = time >= 150 && time < 156 ? 100.0 : 10.0}; }},
        1, true);
    const auto most = shop.runUntil(160);
    EXPECT_GE(most, 7);
    shop.runUntil(270);
    EXPECT_GE(shop.floor(), most);
    shop.runUntil(320);
    EXPECT_EQ(shop.floor(), 2);
}

// The scaler without totals is given an autoscaler that applies each minimum at once.
TEST(SurgeScaling, NothingElsePeaksHigherThanWithoutTheTotals) {
    const auto during = [](double time, double seconds) { return time >= 0 && time < seconds; };
    const std::vector<Scene> scenes{
        {"a slow database", 2,
         [&](double time) {
             return Conditions{.rate = 15, .slowdown = during(time, 20) ? 20. : 1};
         }},
        {"a slow database and retries", 2,
         [&](double time) {
             return during(time, 10) ? Conditions{.rate = 60, .slowdown = 20}
                                     : Conditions{.rate = 15};
         }},
        {"a spike of one second", 2,
         [&](double time) { return Conditions{.rate = during(time, 1) ? 300. : 10}; }},
        {"a lost zone", 6,
         [&](double time) { return Conditions{.rate = 70, .zoneIsLost = during(time, 20)}; }},
        {"a rollout of slow pods and balancers", 4,
         [&](double time) {
             return Conditions{.rate = 40,
                               .slowdown = during(time, 15) ? 3. : 1,
                               .balancerRestarts = during(time, 2)};
         }},
        {"very few visitors", 2,
         [&](double time) { return Conditions{.rate = time < 0 ? 0.1 : 2, .slowdown = 40}; }}};
    for (const auto& scene : scenes) {
        for (unsigned seed = 0; seed < kSeeds; ++seed) {
            EXPECT_LE(SimulatedShop(scene, seed, true).runUntil(35),
                      SimulatedShop(scene, seed, false).runUntil(35))
                << scene.name << ", seed " << seed;
        }
    }
}

}  // namespace
}  // namespace surge_test
