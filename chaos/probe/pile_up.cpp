#include "chaos/probe/pile_up.h"

#include <algorithm>

namespace chaos::probe {
namespace {

// How much earlier a later request must finish to count as overtaking. Requests that wait for a
// lock may poll for the result only once a second.
constexpr std::chrono::milliseconds kOvertakingMargin{1200};
constexpr std::chrono::milliseconds kSlowRequest{500};
constexpr int64_t kSlowInARow = 4;
// How long fast requests are remembered. This is longer than any journey's timeout.
constexpr std::chrono::seconds kQuickRemembered{12};

}  // namespace

bool PileUp::finished(int64_t number, bool succeeded, Micros took, Micros now) {
    for (; !recent_.empty() && recent_.front().first + kOvertakingMargin <= now;
         recent_.pop_front()) {
        overtaker_ = std::max(overtaker_, recent_.front().second);
    }
    for (; !quickByEnd_.empty() && quickByEnd_.front().first + kQuickRemembered <= now;
         quickByEnd_.pop_front()) {
        quick_.erase(quickByEnd_.front().second);
    }
    if (succeeded) {
        recent_.emplace_back(now, number);
    }
    if (took < kSlowRequest) {
        quickByEnd_.emplace_back(now, number);
        quick_.insert(number);
        return false;
    }
    const auto nearest = quick_.lower_bound(number - kSlowInARow);
    return overtaker_ > number && number >= kSlowInARow &&
           (nearest == quick_.end() || *nearest > number);
}

}  // namespace chaos::probe
