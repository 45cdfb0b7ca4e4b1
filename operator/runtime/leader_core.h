// The logic of one election candidate, without a thread. Each step makes one attempt to acquire or
// renew the lease, and returns how long to wait until the next step.
//
// LeaderElector runs it on a thread, and tests/simulation on a fiber. Call step(), release() and
// resign() from one thread. The other members are thread-safe. step() and release() block for a
// bounded time.
#pragma once

#include <functional>
#include <memory>
#include <stop_token>
#include <string>

#include "runtime/election.h"
#include "runtime/leader.h"
#include "runtime/metrics.h"
#include "runtime/timer.h"

namespace runtime {

class LeaderCore {
  public:
    struct Turn {
        bool started = false;  // this step acquired the lease
        bool lost = false;     // the lease was lost, which is final
        std::chrono::milliseconds pause{};
    };

    // `jitter` returns a random number in [0, 1).
    LeaderCore(kube::Client& client, const LeaderOptions& options, const base::Clock& clock,
               Timer& timer, Metrics& metrics, std::function<double()> jitter);
    ~LeaderCore();
    LeaderCore(const LeaderCore&) = delete;
    LeaderCore& operator=(const LeaderCore&) = delete;

    Turn step(const std::stop_token& stop);
    // Releases the lease if this process holds it. Call it only after all writers have stopped.
    void release();
    // Permanently stops this candidate from holding the lease.
    void resign();

    const Election& election() const { return election_; }

  private:
    Turn seek(const std::stop_token& stop);
    Turn renew(const std::stop_token& stop);
    Turn lose();
    bool attempt(const std::stop_token& stop, base::SteadyTime until);
    void say(bool ours);

    const LeaderOptions options_;
    const base::Clock& clock_;
    Timer& timer_;
    const Gauge master_;
    const Counter slowPaths_;
    const std::function<double()> jitter_;
    const std::unique_ptr<LeaseClient> leases_;
    Election election_;
    bool leads_ = false;
    std::string loggedHolder_;
    bool loggedError_ = false;
    size_t countedSlowPaths_ = 0;
};

}  // namespace runtime
