#include "runtime/time_zones.h"

#include <date/tz.h>

#include <algorithm>

namespace runtime {
namespace {

// Clamps a time to the range of the nanosecond clock. The time zone rules of the `date` library can
// begin or end outside that range.
base::WallTime withinReach(date::sys_seconds time) {
    constexpr auto kReach = base::TimeZone::kReach;
    return base::WallTime(
        std::clamp<std::chrono::seconds>(time.time_since_epoch(), -kReach, kReach));
}

}  // namespace

std::optional<base::TimeZone> findTimeZone(const std::string& name) {
    if (name.empty() || name == "UTC" || name == "Etc/UTC") {
        return base::TimeZone();
    }
    if (name == "Local") {
        return std::nullopt;
    }
    try {
        base::TimeZone zone([found = date::locate_zone(name)](base::WallTime time) {
            const auto info = found->get_info(std::chrono::floor<std::chrono::seconds>(time));
            return base::TimeZone::Rule{withinReach(info.begin), withinReach(info.end),
                                        info.offset};
        });
        zone.at({});  // forces the library to read the zone file, which may throw
        return zone;
    } catch (const std::exception&) {
        return std::nullopt;
    }
}

}  // namespace runtime
