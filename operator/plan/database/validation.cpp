#include "plan/database/validation.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <set>
#include <string>

#include "base/quantity.h"
#include "plan/database/pods.h"

namespace plan {
namespace {

// Patroni and PostgreSQL's own processes take about 100 MiB beside the shared buffers.
constexpr int64_t kProcessesMiB = 128;
constexpr int64_t kDefaultBuffersMiB = 128;

struct NumberWithUnit {
    double number = 0;
    std::string unit;
};

// `shared_buffers` without a unit counts pages of 8 kB.
const std::map<std::string, double>& bytesByUnit() {
    static const std::map<std::string, double> kUnits{
        {"", 0x1p13}, {"B", 1}, {"kB", 0x1p10}, {"MB", 0x1p20}, {"GB", 0x1p30}, {"TB", 0x1p40}};
    return kUnits;
}

std::optional<NumberWithUnit> parseSetting(const std::string& value) {
    static const std::set<std::string> kTimeUnits{"us", "ms", "s", "min", "h", "d"};
    char* end = nullptr;
    NumberWithUnit out;
    out.number = std::strtod(value.c_str(), &end);
    out.unit = end;
    std::erase(out.unit, ' ');
    bool known = bytesByUnit().contains(out.unit) || kTimeUnits.contains(out.unit);
    bool hasDigit = value.find_first_of("0123456789") != std::string::npos;
    return hasDigit && known ? std::optional(out) : std::nullopt;
}

bool takesNumber(const std::string& parameter) {
    static const std::set<std::string> kOthers{"jit", "log_lock_waits", "timezone",
                                               "track_io_timing", "wal_compression"};
    return !kOthers.contains(parameter);
}

int64_t sharedBuffersMiB(const api::Database& database) {
    for (const auto& parameter : database.parameters) {
        auto size =
            parameter.name == "shared_buffers" ? parseSetting(parameter.value) : std::nullopt;
        if (size && bytesByUnit().contains(size->unit)) {
            double bytes = size->number * bytesByUnit().at(size->unit);
            return static_cast<int64_t>(std::clamp(bytes, 0.0, 0x1p60) / 0x1p20);
        }
    }
    return kDefaultBuffersMiB;
}

std::optional<Cause> memoryProblem(const api::Database& database) {
    auto limit = base::textAt(memberResources(database.resources), "/limits/memory");
    int64_t buffers = sharedBuffersMiB(database);
    auto least = std::to_string(buffers + kProcessesMiB) + "Mi";
    auto has = base::Quantity::parse(limit);
    auto needs = base::Quantity::parse(least);
    if (!has || !needs || *has >= *needs) {
        return std::nullopt;
    }
    return Cause{.reason = "MemoryTooSmall",
                 .subject = "",
                 .detail = "`database.resources.limits.memory` is " + limit + ": set it to " +
                           least + " or more, or lower `shared_buffers` from " +
                           std::to_string(buffers) + "MB",
                 .since = "",
                 .needsHelp = true};
}

}  // namespace

std::optional<Cause> specProblem(const api::Database& database) {
    // Patroni drops a value that it cannot parse, and says so only in its log.
    for (const auto& parameter : database.parameters) {
        if (takesNumber(parameter.name) && !parseSetting(parameter.value)) {
            return Cause{.reason = "InvalidParameter",
                         .subject = parameter.name,
                         .detail = "`database.parameters` has \"" + parameter.value +
                                   "\": write a number, with a unit of PostgreSQL where it needs "
                                   "one (kB, MB, GB, ms, s, min)",
                         .since = "",
                         .needsHelp = true};
        }
    }
    return memoryProblem(database);
}

}  // namespace plan
