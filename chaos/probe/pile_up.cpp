#include "chaos/probe/pile_up.h"

#include <algorithm>

namespace chaos::probe {
namespace {

// A request is "overtaken" if one that started later finished at least this long before it. The
// margin is over a second, because requests that wait for the same lock may retry only once a
// second, and so finish up to a second apart.
constexpr std::chrono::milliseconds kOvertakingMargin{1200};
constexpr std::chrono::milliseconds kSlowRequest{500};
constexpr int64_t kSlowInARow = 4;
// How long fast requests are remembered. This is longer than the timeout of any test request.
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
