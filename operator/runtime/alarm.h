// The Timer implementation for real threads (see timer.h). All callbacks run on one background
// thread, which starts with the first timer and sleeps while nothing is due. Thread-safe.
#pragma once

#include <functional>
#include <memory>

#include "base/clock.h"
#include "runtime/timer.h"

namespace runtime {

class Alarm final : public Timer {
  public:
    explicit Alarm(const base::Clock& clock);
    ~Alarm() override;  // cancels all pending callbacks
    Alarm(const Alarm&) = delete;
    Alarm& operator=(const Alarm&) = delete;

    [[nodiscard]] Bell at(base::SteadyTime time, std::function<void()> ring) override;
    [[nodiscard]] Bell every(std::chrono::milliseconds interval,
                             std::function<void()> ring) override;
    void sleep(std::chrono::milliseconds pause, const std::stop_token& stop) override;
    // Rereads the clock. Tests call this after they advance a fake clock.
    void wake();

  private:
    struct Impl;
    std::shared_ptr<Impl> impl_;
};

}  // namespace runtime
