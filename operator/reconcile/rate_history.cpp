#include "reconcile/rate_history.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <limits>

namespace reconcile {
namespace {

constexpr size_t kReadingsOfAPod = 4;
constexpr std::chrono::seconds kShortestInterval{1};
constexpr std::chrono::seconds kLongestInterval{4};
// The current request rates come from each pod's last four readings, and are compared with an
// earlier period. That period ends this long before now, so that it does not overlap those
// readings.
constexpr std::chrono::seconds kEarlierEnds{4};
constexpr std::chrono::seconds kEarlierAtLeast{10};
constexpr std::chrono::seconds kEarlierAtMost{60};

double perSecond(int64_t count, base::WallTime from, base::WallTime until) {
    return static_cast<double>(count) / std::chrono::duration<double>(until - from).count();
}

}  // namespace

void RateHistory::add(const std::string& pod, const plan::RequestTotals& totals, double pending,
                      base::WallTime now) {
    std::erase_if(byPod_, [&](const auto& entry) {
        return std::chrono::abs(now - entry.second.back().at) > kLongestInterval;
    });
    if (byPod_.empty()) {
        increases_.clear();  // otherwise a gap in readings would count as zero traffic
    }
    auto& readings = byPod_[pod];
    if (!readings.empty()) {
        const auto& last = readings.back();
        if (now - last.at < kShortestInterval) {
            return;
        }
        const plan::RequestTotals increase{.arrived = totals.arrived - last.totals.arrived,
                                           .served = totals.served - last.totals.served};
        if (increase.arrived < 0 || increase.served < 0) {
            readings.clear();  // the pod restarted, or a counter wrapped around
        } else {
            increases_.push_back({.from = last.at, .until = now, .by = increase});
        }
    }
    if (readings.size() == kReadingsOfAPod) {
        readings.erase(readings.begin());
    }
    readings.push_back({.at = now, .totals = totals, .pending = pending});
    std::erase_if(increases_, [&](const Increase& one) {
        return now - one.until > kEarlierEnds + kEarlierAtMost;
    });
}

std::optional<plan::RequestRates> RateHistory::rates(base::WallTime now) const {
    plan::RequestTotals earlier;
    base::WallTime until;
    for (const auto& increase : increases_) {
        if (now - increase.until >= kEarlierEnds) {
            earlier.arrived += increase.by.arrived;
            earlier.served += increase.by.served;
            until = increase.until;
        }
    }
    if (increases_.empty() || until - increases_.front().from < kEarlierAtLeast) {
        return std::nullopt;
    }
    const auto from = increases_.front().from;
    plan::RequestRates out{.arrivingBefore = perSecond(earlier.arrived, from, until),
                           .servedBefore = perSecond(earlier.served, from, until)};
    for (const auto& [pod, readings] : byPod_) {
        const auto& last = readings.back();
        if (readings.size() < kReadingsOfAPod || now - last.at > plan::RequestRates::kOver) {
            continue;
        }
        double least = std::numeric_limits<double>::max();
        for (size_t i = 1; i < readings.size(); ++i) {
            const auto& before = readings[i - 1];
            least = std::min(least, perSecond(readings[i].totals.arrived - before.totals.arrived,
                                              before.at, readings[i].at));
        }
        // The first interval is skipped, because a sudden rise in load may have begun partway
        // through it.
        const auto& second = readings[1];
        out.pending += last.pending;
        out.arriving += perSecond(last.totals.arrived - second.totals.arrived, second.at, last.at);
        out.served += perSecond(last.totals.served - second.totals.served, second.at, last.at);
        out.leastArriving += least;
    }
    return out;
}

}  // namespace reconcile
