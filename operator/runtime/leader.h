// Leader election on a coordination.k8s.io Lease, so that at most one process writes.
//
//   runtime::LeaderElector elector(client, {.lease = {"system", "operator"}, .identity = pod},
//                                  runtime::bootClock(), metrics);
//   options.mayWrite = [&] { return elector.holds(); };   // for every client but the elector's
//   elector.start(onStarted, onLost);
//
// Expiry is measured on the local clock since the Lease last changed, never by its timestamps.
// holds() becomes false before another process may take over, even if the API server is
// unreachable, so it guards every mutating request. Losing the lease is final, and the process must
// restart.
//
// If the Lease is deleted by hand, candidates that saw a live holder still wait for its time to run
// out. A candidate that starts after the deletion acquires the Lease at once. Both then lead until
// the old holder's next renewal (2 s) sees the new name, or until its renew deadline if renewals
// fail.
//
// holds() is thread-safe. The callbacks run on the elector's thread. The algorithm and its defaults
// are those of client-go's tools/leaderelection.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "base/clock.h"
#include "kube/client.h"

namespace runtime {

class Metrics;

struct LeaderOptions {
    kube::ObjectKey lease;
    std::string identity;
    std::chrono::milliseconds leaseDuration{15000};
    std::chrono::milliseconds renewDeadline{10000};
    std::chrono::milliseconds retryPeriod{2000};

    // Returns a one-line error if the durations are invalid, and otherwise "". Safety requires
    // leaseDuration > renewDeadline > 1.2 * retryPeriod.
    std::string problem() const;
};

class LeaderElector {
  public:
    LeaderElector(kube::Client& client, LeaderOptions options, const base::Clock& clock,
                  Metrics& metrics);
    ~LeaderElector();  // calls stop(false)
    LeaderElector(const LeaderElector&) = delete;
    LeaderElector& operator=(const LeaderElector&) = delete;

    void start(std::function<void()> onStarted, std::function<void()> onLost);
    bool holds() const;
    // Returns the identity of the last seen holder, or "" if it is unknown.
    std::string holder() const;
    // Returns false if this process is the leader but has not renewed the lease within its
    // duration.
    bool healthy() const;
    // Stops the elector's thread. If `release` is true, it also gives up the lease, which is safe
    // only after this process has stopped writing to the API server.
    void stop(bool release);

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
