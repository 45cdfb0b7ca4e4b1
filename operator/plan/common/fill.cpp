#include "plan/common/fill.h"

#include <algorithm>

namespace plan {
namespace {

constexpr int64_t kFillMarginPercent = 10;

}  // namespace

void warnOfFill(const api::ScalableApp& app, const std::vector<Fill>& fills,
                std::vector<Warning>& out) {
    auto found = std::ranges::find_if(fills, [&](const Fill& fill) {
        return (!fill.percent || *fill.percent >= fill.warnAt - kFillMarginPercent) &&
               std::ranges::any_of(app.status.warnings, [&](const api::WarningStatus& before) {
                   return before.reason == fill.warning.reason && before.key == fill.warning.key;
               });
    });
    if (found == fills.end()) {
        found = std::ranges::find_if(
            fills, [](const Fill& fill) { return fill.percent && *fill.percent >= fill.warnAt; });
    }
    if (found != fills.end()) {
        out.push_back(found->warning);
    }
}

std::string fillDigest(std::optional<int64_t> percent) {
    if (!percent) {
        return "?";
    }
    if (*percent >= kNearlyFullPercent) {
        return "+";
    }
    return *percent >= kNearlyFullPercent - kFillMarginPercent ? "=" : "-";
}

int64_t percentUsed(int64_t used, int64_t room) {
    if (used >= room) {
        return 100;
    }
    return used <= 0 ? 0 : static_cast<int64_t>(__int128{used} * 100 / room);
}

}  // namespace plan
