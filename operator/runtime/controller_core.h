// The logic of a controller, without threads. Each step reconciles one key and handles its outcome.
//
// Controller runs it on worker threads, and tests/simulation runs the same code on fibers.
// Thread-safe. step() blocks while the reconcile runs, and work() also waits for a ready key.
#pragma once

#include <map>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>

#include "base/clock.h"
#include "runtime/controller.h"
#include "runtime/metrics.h"
#include "runtime/timer.h"
#include "runtime/work_queue.h"

namespace runtime {

class ControllerCore {
  public:
    ControllerCore(std::string name, ControllerOptions options, Metrics& metrics,
                   const base::Clock& clock, Timer& timer, ReconcileFunction reconcile);
    ControllerCore(const ControllerCore&) = delete;
    ControllerCore& operator=(const ControllerCore&) = delete;

    void enqueue(const kube::ObjectKey& key, std::chrono::milliseconds pause, int priority);

    // Signals that the informer cache of this kind has advanced. Objects whose next reconcile waits
    // for the cache to show an earlier write may then be reconciled.
    void cacheAdvanced(const std::string& plural);

    // Reconciles the first ready key. Returns false if no key is ready.
    bool step();
    // Waits for a ready key and reconciles it. Returns false after close().
    bool work();
    // Returns whether step() would find a key now. If not, it may find one at nextDue() or after
    // enqueue().
    bool ready() const { return queue_.ready(); }
    std::optional<base::SteadyTime> nextDue() const { return queue_.nextDue(); }

    // Stops handing out keys.
    void close() { queue_.shutdown(); }
    // Asks running reconciles to stop.
    void abandon() { abandon_.request_stop(); }
    // Rereads the clock. Tests call this after they advance a fake clock.
    void wake() { queue_.wake(); }

    // Returns the key of a reconcile that ignores its stop request, if any (see Controller::hung).
    std::optional<kube::ObjectKey> hung() const;

    // Updates the metrics that are computed only when they are scraped.
    void refreshMetrics();

  private:
    struct Gate {
        std::map<std::string, std::string> versions;  // awaited resourceVersions, by informer cache
        base::SteadyTime since;
    };
    struct Handles {
        Counter success, error, requeue, requeueAfter;
        Counter errors, terminalErrors, panics, timeouts;
        Histogram reconcileTime, queueTime, workTime;
        Counter adds, retries;
        Gauge active, unfinished, longest;
    };

    static Handles resolve(Metrics& metrics, const std::string& name, int workers);
    void take(const WorkQueue::Lease& lease);
    void run(const kube::ObjectKey& key, int priority);
    Outcome call(const kube::ObjectKey& key);
    Outcome guarded(const kube::ObjectKey& key, const ReconcileContext& context);
    void settle(const kube::ObjectKey& key, int priority, const Outcome& outcome);
    void again(const kube::ObjectKey& key, int priority, const Outcome& outcome);
    void logFailedOutcome(const Outcome& outcome, std::chrono::milliseconds pause) const;
    bool gateOpen(const kube::ObjectKey& key, int priority);
    void dropReached(Gate& gate) const;
    std::chrono::milliseconds rateLimitDelay(const kube::ObjectKey& key);
    void forgetIdle(base::SteadyTime now);
    void wrote(const kube::ObjectKey& key, const std::string& plural, const std::string& version);

    const std::string name_;
    const ControllerOptions options_;
    Metrics& metrics_;
    const base::Clock& clock_;
    Timer& timer_;
    const ReconcileFunction reconcile_;
    const Handles count_;
    WorkQueue queue_;
    std::stop_source abandon_;

    std::mutex mutex_;
    std::map<kube::ObjectKey, int> failures_;
    std::map<kube::ObjectKey, Gate> gates_;
    std::set<kube::ObjectKey> parked_;  // keys held back until the cache shows their last writes
    std::map<kube::ObjectKey, base::SteadyTime>
        burstRestoredAt_;         // when each key's rate limit is fully reset
    size_t forgetAt_ = 1024;      // the size at which `burstRestoredAt_` is pruned
    std::map<int, Gauge> depth_;  // queue depth gauges, by priority
    int active_ = 0;
};

}  // namespace runtime
