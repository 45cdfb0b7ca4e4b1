// An interface for timed callbacks and interruptible sleeps. Alarm implements it with a thread, and
// the simulation tests have their own implementation. Thread-safe.
//
//   auto bell = timer.at(clock.steady() + 10s, [&] { source.request_stop(); });
//
// A Bell is the handle of a callback. Destroying it cancels the callback and waits for a running
// call.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <stop_token>

#include "base/clock.h"

namespace runtime {

class Timer {
  public:
    using Bell = std::shared_ptr<void>;

    virtual ~Timer() = default;
    // Calls `ring` at `time`. The returned handle must not be destroyed from within `ring`.
    [[nodiscard]] virtual Bell at(base::SteadyTime time, std::function<void()> ring) = 0;
    // Calls `ring` repeatedly, starting after one interval.
    [[nodiscard]] virtual Bell every(std::chrono::milliseconds interval,
                                     std::function<void()> ring) = 0;
    // Sleeps for `pause`, or until a stop is requested.
    virtual void sleep(std::chrono::milliseconds pause, const std::stop_token& stop) = 0;
};

}  // namespace runtime
