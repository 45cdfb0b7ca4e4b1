#include "cli/load/history.h"

#include <algorithm>

namespace cli::load {
namespace {

constexpr std::chrono::seconds kStaleAfter{4 * kSecondsBetweenReadings};

// Whether the counters were reset, as after a server restart or the promotion of a standby.
bool countersWereReset(const Values& before, const Values& next) {
    return std::ranges::any_of(next, [&](const auto& value) {
        const auto old = before.find(value.first);
        return value.first.ends_with("_total") &&
               (old == before.end() || value.second < old->second);
    });
}

}  // namespace

void History::add(Time at, Values values) {
    if (!readings_.empty() && countersWereReset(readings_.back().values, values)) {
        readings_.clear();
    }
    readings_.push_back({at, std::move(values)});
    while (at - readings_.front().at > window_) {
        readings_.pop_front();
    }
}

Summary History::summary(Time now) const {
    if (readings_.empty() || now - readings_.back().at > kStaleAfter) {
        return {};
    }
    const auto& last = readings_.back();
    Summary out{.last = last.values};
    for (const auto& [name, value] : last.values) {
        double count = 0;
        for (const auto& reading : readings_) {
            const auto found = reading.values.find(name);
            if (found == reading.values.end()) {
                continue;
            }
            const double seconds = std::chrono::duration<double>(last.at - reading.at).count();
            if (count == 0 && seconds >= 1) {
                out.perSecond[name] = (value - found->second) / seconds;
            }
            auto& mean = out.mean[name];
            mean += (found->second - mean) / ++count;
        }
    }
    return out;
}

}  // namespace cli::load
