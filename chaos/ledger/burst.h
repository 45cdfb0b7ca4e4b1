// A queue burst: publishes a number of messages once, then watches the queue until the
// application's workers have taken them.
//
//   auto queue = ledger::rabbitQueue(uri, {.queue = "orders", .body = "..."});
//   ledger::runBurst({.messages = 500, .duration = 2min}, **queue, writeLine, pace);
//
// It never publishes again after an error, so the queue gets at most `messages` messages.
// Thread safety: none. Blocking: for `duration` and a few seconds at most.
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
    int64_t waiting = 0;  // AMQP does not count the messages that consumers hold unacknowledged
    int64_t consumers = 0;
};

class BurstQueue {
  public:
    virtual ~BurstQueue() = default;
    // Succeeds once the broker has confirmed all of them.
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
    std::function<bool(std::chrono::milliseconds)> wait;  // false: the process is to stop
};

// Writes its progress about once a second, and at the end (probe::writeBurst).
probe::BurstProgress runBurst(const BurstOptions& options, BurstQueue& queue,
                              const std::function<void(const std::string&)>& write,
                              const BurstPace& pace);

}  // namespace chaos::ledger
