// Time formatting, and a clock that tests can replace to control time. Thread-safe.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

namespace base {

using SteadyTime = std::chrono::steady_clock::time_point;
using WallTime = std::chrono::system_clock::time_point;

class Clock {
  public:
    virtual ~Clock() = default;
    // Returns monotonic time, for durations and deadlines.
    virtual SteadyTime steady() const = 0;
    // Returns wall-clock time, for timestamps that people or other machines read. It may jump.
    virtual WallTime wall() const = 0;
};

const Clock& systemClock();

// These format a time as metav1.Time ("2026-01-31T12:00:00Z") and as metav1.MicroTime
// ("2026-01-31T12:00:00.123456Z"), which Leases and Events use.
std::string formatTime(WallTime time);
std::string formatMicroTime(WallTime time);
// Parses an RFC 3339 time between the years 1678 and 2261, truncated to nanoseconds. Returns false
// and leaves `time` unchanged if the text is invalid.
bool parseTime(std::string_view text, WallTime& time);
// Returns `to - from` in seconds. Plain subtraction overflows for times over 292 years apart.
double secondsBetween(WallTime from, WallTime to);

// Formats an age as kubectl does, with at most two units: "4m", "90s", "2h5m".
std::string formatAge(std::chrono::seconds age);

}  // namespace base
