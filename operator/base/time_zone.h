// A time zone as a value: its offset from UTC at any moment. It does no I/O, so pure code can use
// it. runtime/time_zones.h finds one by its name.
//
//   auto rule = zone.at(now);    // rule.offset applies until rule.end
//
// Thread safety: a plain value.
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

    // No rule reaches further from 1970, so that arithmetic in nanoseconds does not overflow.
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
