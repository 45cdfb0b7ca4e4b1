// A queue burst publishes a number of messages once, and then watches the queue until the
// application's workers have taken them. It never publishes again after an error, so the queue gets
// at most `messages` messages. runBurst() blocks for at most `duration` plus a few seconds.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "base/clock.h"
#include "base/result.h"
#include "chaos/probe/samples.h"

namespace chaos::ledger {

struct QueueDepth {
    int64_t waiting = 0;  // ready messages, without those delivered but not yet acknowledged
    int64_t consumers = 0;
};

class BurstQueue {
  public:
    virtual ~BurstQueue() = default;
    // Publishes that many messages, and succeeds once the broker has confirmed all of them.
    virtual base::Status publish(int64_t messages) = 0;
    virtual base::Result<QueueDepth> depth() = 0;
    virtual base::Result<int64_t> deadLetters() = 0;
};

struct BurstOptions {
    int64_t messages = 0;
    std::chrono::seconds duration{0};
};

struct BurstPace {
    std::function<base::SteadyTime()> now;
    std::function<bool(std::chrono::milliseconds)> wait;  // returns false if the process must stop
};

// Runs a burst, and writes its progress about once a second and at the end (probe::writeBurst).
probe::BurstProgress runBurst(const BurstOptions& options, BurstQueue& queue,
                              const std::function<void(const std::string&)>& write,
                              const BurstPace& pace);

}  // namespace chaos::ledger
