// Helpers for choosing the delay until the next reconcile.
#pragma once

#include <algorithm>
#include <chrono>
#include <optional>

#include "base/clock.h"

namespace plan {

// Sets `time` to the shorter of the two delays. An unset delay counts as infinite.
inline void sooner(std::optional<std::chrono::milliseconds>& time,
                   const std::optional<std::chrono::milliseconds>& other) {
    if (other) {
        time = std::min(time.value_or(*other), *other);
    }
}

// Returns the delay until just after `moment`. A reconcile at exactly that moment could still see
// it as in the future, and would have to be repeated.
inline std::chrono::milliseconds untilAfter(base::WallTime moment, base::WallTime now) {
    return std::chrono::ceil<std::chrono::milliseconds>(moment - now) +
           std::chrono::milliseconds(100);
}

}  // namespace plan
