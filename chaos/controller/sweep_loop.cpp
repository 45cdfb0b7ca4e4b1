#include "chaos/controller/sweep_loop.h"

#include <condition_variable>
#include <mutex>

#include "base/log.h"

namespace chaos {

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
    // The list of all applications' pods is large, and injectors end by themselves.
    constexpr int kRoundsPerPodList = 12;
    for (int64_t round = 0; !stop.stop_requested(); ++round) {
        auto options = options_.sweep;
        if (round % kRoundsPerPodList != 0) {
            options.thawImage.clear();
        }
        for (const auto& one : options_.namespaces) {
            options.namespace_ = one;
            auto swept = sweep_.once(options, stop);
            options.nodes = false;  // they have no namespace: once is enough
            for (const auto& what : swept.reverted) {
                base::logWarning("chaos: reverted by the sweep", {{"what", what}});
                metrics.count("scalableapp_chaos_leftovers_total", {{"result", "Reverted"}});
            }
            if (stop.stop_requested()) {
                break;  // what was broken off is no trouble: whoever leads next does it
            }
            for (const auto& what : swept.problems) {
                base::logWarning("chaos: cannot be reverted", {{"what", what}});
                metrics.count("scalableapp_chaos_leftovers_total", {{"result", "Left"}});
            }
        }
        std::unique_lock lock(mutex);
        woken.wait_for(lock, stop, options_.every, [] { return false; });
    }
}

}  // namespace chaos
