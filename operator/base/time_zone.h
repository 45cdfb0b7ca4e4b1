// A time zone, which gives the UTC offset at any moment. It does no I/O, so pure code can use it.
// Use runtime/time_zones.h to look up a zone by name.
#pragma once

#include <chrono>
#include <functional>
#include <utility>

#include "base/clock.h"

namespace base {

class TimeZone {
  public:
    // From `begin` until before `end`, local time is UTC plus `offset`.
    struct Rule {
        WallTime begin;
        WallTime end;
        std::chrono::seconds offset{0};
    };

    // How far before or after 1970 a Rule may reach. The limit keeps nanoseconds from overflowing.
    static constexpr std::chrono::seconds kReach = std::chrono::hours(24 * 365 * 250);

    TimeZone() = default;  // UTC
    explicit TimeZone(std::function<Rule(WallTime)> rules) : rules_(std::move(rules)) {}

    Rule at(WallTime time) const {
        return rules_ ? rules_(time) : Rule{.begin = WallTime(-kReach), .end = WallTime(kReach)};
    }

  private:
    std::function<Rule(WallTime)> rules_;
};

}  // namespace base
