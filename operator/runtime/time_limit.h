// A stop token that is triggered by a timeout as well as by a parent token. Each TimeLimit runs a
// thread, so use it only for infrequent requests.
//
//   const runtime::TimeLimit limit(5s, stop);
//   auto answer = client.get(type, key, limit.token());
//   if (!answer && limit.passed()) { ... }
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <stop_token>

#include "base/clock.h"
#include "runtime/alarm.h"

namespace runtime {

class TimeLimit {
  public:
    TimeLimit(std::chrono::milliseconds limit, const std::stop_token& stop)
        : chain_(stop, [this] { source_.request_stop(); }),
          bell_(alarm_.at(base::systemClock().steady() + limit, [this] {
              passed_ = true;
              source_.request_stop();
          })) {}

    std::stop_token token() const { return source_.get_token(); }
    bool passed() const { return passed_; }

  private:
    std::stop_source source_;
    std::atomic<bool> passed_{false};
    std::stop_callback<std::function<void()>> chain_;
    Alarm alarm_{base::systemClock()};
    Alarm::Bell bell_;
};

}  // namespace runtime
