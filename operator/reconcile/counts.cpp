#include "reconcile/counts.h"

#include <algorithm>

#include "runtime/object_series.h"

namespace reconcile {
namespace {

using namespace std::chrono_literals;
using plan::Counts;

// "Lately" is one of these to two of these long.
constexpr auto kWindow = 10s;

int64_t at(const Counts& counts, const std::string& name) {
    auto found = counts.find(name);
    return found == counts.end() ? 0 : found->second;
}

// What came since; all of it where the counting began anew.
int64_t grown(int64_t before, int64_t now) {
    return now < before ? now : now - before;
}

}  // namespace

CountTracker::Readings CountTracker::Page::of(const std::string& counter) const {
    auto found = std::find_if(counters.begin(), counters.end(),
                              [&](const Readings& one) { return one.counter == counter; });
    return found == counters.end() ? Readings{.counter = counter} : *found;
}

CountTracker::CountTracker(runtime::Metrics& metrics) : metrics_(metrics.ofObjects()) {
    for (const auto& tier : plan::tiers()) {
        for (const auto& metric : tier.countMetrics) {
            metrics_.define(metric.name, "counter", metric.help);
        }
    }
}

std::map<std::string, Counts> CountTracker::record(const kube::ObjectKey& key,
                                                   const api::ScalableApp& app,
                                                   const plan::Observed& observed) {
    const std::lock_guard lock(mutex_);
    std::map<std::string, Counts> out;
    for (const auto& tier : plan::tiers()) {
        if (tier.counts == nullptr) {
            continue;
        }
        if (!tier.wanted(app)) {
            forget(key, tier);
            continue;
        }
        auto counts = tier.counts(observed);
        // Where nobody answers, what was counted stands.
        if (!counts.empty()) {
            out.merge(turn(key, tier, counts, observed.now));
        }
    }
    return out;
}

bool CountTracker::add(const kube::ObjectKey& key, const plan::PodRequest& poll,
                       const plan::PodAnswer& answer, base::WallTime now) {
    const plan::Observed observed{.children = {}, .now = now, .answers = {{poll.id, answer}}};
    const std::lock_guard lock(mutex_);
    for (const auto& tier : plan::tiers()) {
        if (tier.counts != nullptr && poll.tier == tier.name) {
            turn(key, tier, tier.counts(observed), now);
            return alarmChanged(key, tier, now);
        }
    }
    return false;
}

bool CountTracker::alarmChanged(const kube::ObjectKey& app, const plan::Tier& tier,
                                base::WallTime now) {
    if (tier.countsAreAlarming == nullptr) {
        return false;
    }
    Counts lately;
    for (const auto& [pod, page] : pages_[{app, tier.name}]) {
        // The page of a pod that no longer answers is kept for longer than it is recent.
        if (now - page.newerAt < 2 * kWindow) {
            for (const auto& readings : page.counters) {
                lately[readings.counter] += grown(readings.older, readings.last);
            }
        }
    }
    return tier.countsAreAlarming(lately) ? alarming_.insert({app, tier.name}).second
                                          : alarming_.erase({app, tier.name}) > 0;
}

std::map<std::string, Counts> CountTracker::turn(const kube::ObjectKey& app, const plan::Tier& tier,
                                                 const std::map<std::string, Counts>& counts,
                                                 base::WallTime now) {
    std::map<std::string, Counts> out;
    auto& pages = pages_[{app, tier.name}];
    for (const auto& [pod, counted] : counts) {
        auto [found, first] = pages.try_emplace(pod, Page{.counters = {}, .newerAt = now});
        Page& page = found->second;
        const bool nextWindow = now - page.newerAt >= kWindow;
        std::vector<Readings> counters;
        counters.reserve(counted.size());
        Counts more;
        Counts& lately = out[pod];
        for (const auto& [name, count] : counted) {
            auto& readings = counters.emplace_back(page.of(name));
            if (first) {
                readings.older = readings.newer = count;
            } else if (nextWindow) {
                readings.older = std::exchange(readings.newer, count);
            }
            more[name] = grown(std::exchange(readings.last, count), count);
            lately[name] = grown(readings.older, count);
        }
        // A copy reuses the page's room. A move would scatter pages over the heaps of all workers.
        page.counters = counters;
        page.newerAt = nextWindow ? now : page.newerAt;
        measure(app, tier, more);
    }
    // Pods that are silent now may speak again: what they counted is not counted twice.
    std::erase_if(pages, [&](const auto& page) {
        return !counts.contains(page.first) && now - page.second.newerAt >= 10 * kWindow;
    });
    return out;
}

void CountTracker::measure(const kube::ObjectKey& app, const plan::Tier& tier, const Counts& more) {
    for (const auto& metric : tier.countMetrics) {
        for (const auto& series : metric.series) {
            // Pods of an earlier release may lack this counter, and a zero would claim that they looked.
            if (metric.series.size() == 1 && !more.contains(series.counter)) {
                continue;
            }
            int64_t count = at(more, series.counter);
            if (series.less != nullptr) {
                count = std::max<int64_t>(0, count - at(more, series.less));
            }
            metrics_.add(app, {metric.name, metric.label, series.value},
                         static_cast<double>(count));
        }
    }
}

void CountTracker::forget(const kube::ObjectKey& app) {
    const std::lock_guard lock(mutex_);
    for (const auto& tier : plan::tiers()) {
        forget(app, tier);
    }
}

void CountTracker::forget(const kube::ObjectKey& app, const plan::Tier& tier) {
    alarming_.erase({app, tier.name});
    if (pages_.erase({app, tier.name}) == 0) {
        return;
    }
    for (const auto& metric : tier.countMetrics) {
        for (const auto& series : metric.series) {
            metrics_.remove(app, {metric.name, metric.label, series.value});
        }
    }
}

}  // namespace reconcile
