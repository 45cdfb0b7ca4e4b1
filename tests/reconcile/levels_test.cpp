// The mean and the peak of a gauge, and when they cause a reconcile.
#include "reconcile/levels.h"

#include <gtest/gtest.h>

namespace levels_test {
namespace {

using namespace std::chrono_literals;

class Levels : public testing::Test {
  protected:
    // The digest has the tens of the mean and of the peak.
    static plan::PodRequest pollOf(size_t pod) {
        return {.id = "load/" + std::to_string(pod),
                .path = "/",
                .gauge = plan::Gauge{
                    .name = "requests",
                    .read = [](const plan::PodAnswer& answer) { return std::stoll(answer.body); },
                    .peakOver = 60s,
                    .digest =
                        [](const plan::Level& level) {
                            return std::to_string(static_cast<int>(level.mean / 10)) + " " +
                                   std::to_string(static_cast<int>(level.peak.value_or(0) / 10));
                        }}};
    }

    // Each pod answers every 2 s. Returns the number of reconciles that this causes.
    int run(std::chrono::seconds time, const std::vector<int>& values) {
        int wakes = 0;
        for (; time > 0s; time -= 2s) {
            now_ += 2s;
            for (size_t pod = 0; pod < values.size(); ++pod) {
                const plan::PodAnswer answer{200, std::to_string(values[pod])};
                wakes += book_.add(app_, pollOf(pod), answer, now_) ? 1 : 0;
            }
        }
        return wakes;
    }

    std::optional<plan::Level> level(size_t pods, const std::string& answer = "") {
        std::vector<plan::PodRequest> polls;
        plan::Observed seen{.children = {}, .now = now_};
        for (size_t pod = 0; pod < pods; ++pod) {
            polls.push_back(pollOf(pod));
            if (!answer.empty()) {
                seen.answers[polls.back().id] = {200, answer};
            }
        }
        const auto levels = book_.record(app_, polls, seen);
        return levels.empty() ? std::nullopt : std::optional(levels.at("requests"));
    }

    const kube::ObjectKey app_{"ns", "shop"};
    base::WallTime now_{1'800'000'000s};
    reconcile::LevelTracker book_;
};

TEST_F(Levels, AreTheSumOfThePodsOnceThereAreTenSeconds) {
    run(10s, {3, 4});
    EXPECT_FALSE(level(2));
    run(2s, {3, 4});
    EXPECT_EQ(level(2).value().mean, 7);
    EXPECT_FALSE(level(2).value().peak) << "nothing is known of the last minute";
    run(60s, {3, 4});
    EXPECT_EQ(level(2).value().peak, 7);
}

TEST_F(Levels, ThePeakOutlastsTheMean) {
    run(80s, {50});
    run(10s, {5});
    EXPECT_EQ(level(1).value().mean, 5);
    run(48s, {5});
    EXPECT_EQ(level(1).value().peak, 50);
    run(12s, {5});
    EXPECT_EQ(level(1).value().peak, 5);
}

TEST_F(Levels, OnlyAChangedDigestCausesAReconcile) {
    run(80s, {12});
    for (int i = 0; i < 100; ++i) {
        EXPECT_EQ(run(2s, {i % 2 == 0 ? 9 : 19}), 0) << i;
    }
    EXPECT_GT(run(10s, {40}), 0);
}

TEST_F(Levels, ABurstOfReconcilesIsOneReading) {
    run(20s, {10});
    now_ += 2s;
    for (int i = 0; i < 20; ++i) {
        now_ += 10ms;
        EXPECT_EQ(level(1, "60").value().mean, 20);
    }
}

TEST_F(Levels, APodThatIsNoLongerPolledDoesNotCount) {
    run(80s, {10, 10});
    level(1);
    run(2s, {20});
    EXPECT_EQ(level(1).value().mean, 20);
}

TEST_F(Levels, BeginAnewAfterSilenceAndAfterAPause) {
    run(80s, {10});
    now_ += 30s;
    EXPECT_FALSE(level(1));
    run(20s, {10});
    EXPECT_FALSE(level(1).value().peak);
    level(0);
    EXPECT_FALSE(level(1));
}

}  // namespace
}  // namespace levels_test
