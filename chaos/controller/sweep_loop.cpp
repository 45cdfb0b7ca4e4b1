#include "chaos/controller/sweep_loop.h"

#include <condition_variable>
#include <map>
#include <mutex>

#include "base/log.h"
#include "chaos/controller/lanes.h"

namespace chaos {
namespace {

void reportSwept(const Swept& swept, runtime::Metrics& metrics, const std::stop_token& stop) {
    for (const auto& what : swept.reverted) {
        base::logWarning("chaos: reverted by the sweep", {{"what", what}});
        metrics.count("scalableapp_chaos_leftovers_total", {{"result", "Reverted"}});
    }
    if (stop.stop_requested()) {
        return;  // what was broken off is no trouble: whoever leads next does it
    }
    for (const auto& what : swept.problems) {
        base::logWarning("chaos: cannot be reverted", {{"what", what}});
        metrics.count("scalableapp_chaos_leftovers_total", {{"result", "Left"}});
    }
}

// The lists have a lane, and so have the steps of each namespace: a request that hangs in one, or a
// driver, delays no other.
void startSweep(Sweep& sweep, const SweepOptions& options, Lanes& lanes, runtime::Metrics& metrics,
                const std::stop_token& stop) {
    if (!options.nodes && !options.policies && !options.runs && options.thawImage.empty()) {
        return;
    }
    const auto lane = options.nodes ? "nodes" : "in " + options.namespace_;
    lanes.start(lane, [&sweep, &lanes, &metrics, options, lane, stop] {
        Swept listing;
        std::map<std::string, std::vector<SweepStep>> byNamespace;
        for (const auto& step : sweep.find(options, listing, stop)) {
            byNamespace[step.namespace_].push_back(step);
        }
        reportSwept(listing, metrics, stop);
        for (auto& one : byNamespace) {
            lanes.start(lane + "/" + one.first, [&metrics, steps = std::move(one.second), stop] {
                for (const auto& step : steps) {
                    Swept swept;
                    step.take(swept, stop);
                    reportSwept(swept, metrics, stop);
                }
            });
        }
    });
}

}  // namespace

SweepLoop::SweepLoop(runtime::Manager& manager, SweepLoopOptions options, Drivers drivers)
    : options_(std::move(options)), sweep_(manager.client(), manager.clock(), drivers) {
    manager.metrics().define(
        "scalableapp_chaos_leftovers_total", runtime::Metrics::Kind::Counter,
        "Remains of faults found by the sweep, by whether they could be reverted");
    for (const char* result : {"Reverted", "Left"}) {
        manager.metrics().count("scalableapp_chaos_leftovers_total", {{"result", result}}, 0);
    }
    if (options_.namespaces.empty()) {
        options_.namespaces.emplace_back();
    }
    manager.whileLeading(
        [this, &manager](const std::stop_token& stop) { run(manager.metrics(), stop); });
}

void SweepLoop::run(runtime::Metrics& metrics, const std::stop_token& stop) {
    std::mutex mutex;
    std::condition_variable_any woken;
    Lanes lanes;
    // The list of all applications' pods is large, and injectors end by themselves.
    constexpr int kRoundsPerPodList = 12;
    for (int64_t round = 0; !stop.stop_requested(); ++round) {
        auto options = options_.sweep;
        if (round % kRoundsPerPodList != 0) {
            options.thawImage.clear();
        }
        // Nodes have no namespace: once is enough.
        startSweep(sweep_,
                   {.nodes = options.nodes,
                    .policies = false,
                    .runs = false,
                    .overdueBy = options.overdueBy},
                   lanes, metrics, stop);
        options.nodes = false;
        for (const auto& one : options_.namespaces) {
            options.namespace_ = one;
            startSweep(sweep_, options, lanes, metrics, stop);
        }
        std::unique_lock lock(mutex);
        woken.wait_for(lock, stop, options_.every, [] { return false; });
    }
}

}  // namespace chaos
