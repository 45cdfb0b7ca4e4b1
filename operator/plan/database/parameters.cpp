#include "plan/database/parameters.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <map>
#include <set>

#include "api/database_parameters.h"
#include "base/text.h"

namespace plan {
namespace {

using api::DatabaseParameter;

struct Unit {
    double size = 1;          // the unit's size in bytes or milliseconds
    std::string family = {};  // the units of this kind, as messages list them: "kB, MB, GB, TB"
};

const std::map<std::string, Unit>& units() {
    static const std::string kMemory = "kB, MB, GB, TB";
    static const std::string kTime = "ms, s, min, h, d";
    static const std::map<std::string, Unit> kUnits{{"", {}},
                                                    {"B", {1, kMemory}},
                                                    {"kB", {0x1p10, kMemory}},
                                                    {"8kB", {0x1p13, kMemory}},
                                                    {"MB", {0x1p20, kMemory}},
                                                    {"GB", {0x1p30, kMemory}},
                                                    {"TB", {0x1p40, kMemory}},
                                                    {"us", {1e-3, kTime}},
                                                    {"ms", {1, kTime}},
                                                    {"s", {1e3, kTime}},
                                                    {"min", {6e4, kTime}},
                                                    {"h", {36e5, kTime}},
                                                    {"d", {864e5, kTime}}};
    return kUnits;
}

const DatabaseParameter* described(const std::string& name) {
    const auto& all = api::databaseParameters();
    auto found = std::ranges::find(all, name, &DatabaseParameter::name);
    return found == all.end() ? nullptr : &*found;
}

bool isBoolean(const std::string& value) {
    static const std::set<std::string> kWords{"on", "off", "true", "false", "yes", "no", "1", "0"};
    return kWords.contains(base::lowerCase(value));
}

bool isCompression(const std::string& value) {
    static const std::set<std::string> kMethods{"pglz", "lz4", "zstd"};
    return isBoolean(value) || kMethods.contains(base::lowerCase(value));
}

std::optional<double> amountOf(const DatabaseParameter& parameter, const std::string& value) {
    char* end = nullptr;
    double number = std::strtod(value.c_str(), &end);
    std::string written = end;
    written.erase(0, written.find_first_not_of(' '));
    written.erase(written.find_last_not_of(' ') + 1);
    auto unit = units().find(written.empty() ? parameter.unit : written);
    bool valid = end != value.c_str() && std::isfinite(number) && written != "8kB" &&
                 unit != units().end() && unit->second.family == units().at(parameter.unit).family;
    return valid ? std::optional(number * unit->second.size) : std::nullopt;
}

// Formats a parameter's bound for a message. The unit "8kB" is converted to kB, because users
// cannot write it. -1 and 0 get no unit, because they are special values.
std::string boundText(int64_t bound, const std::string& unit) {
    if (bound <= 0) {
        return std::to_string(bound);
    }
    return unit == "8kB" ? std::to_string(bound * 8) + "kB" : std::to_string(bound) + unit;
}

std::string numberRemedy(const DatabaseParameter& parameter, const std::string& value) {
    const auto& unit = units().at(parameter.unit);
    auto amount = amountOf(parameter, value);
    if (!amount) {
        return unit.family.empty()
                   ? "write a number without a unit"
                   : "write a number, with a unit of PostgreSQL (" + unit.family + ")";
    }
    double counted = *amount / unit.size;
    if (counted < static_cast<double>(parameter.least) ||
        counted > static_cast<double>(parameter.most)) {
        return "write a value from " + boundText(parameter.least, parameter.unit) + " to " +
               boundText(parameter.most, parameter.unit);
    }
    return "";
}

std::string wordRemedy(const DatabaseParameter& parameter, const std::string& value) {
    std::string all;
    for (const auto& word : parameter.words) {
        if (word == base::lowerCase(value)) {
            return "";
        }
        all += (all.empty() ? "\"" : ", \"") + word + "\"";
    }
    return "write one of " + all;
}

}  // namespace

std::string parameterRemedy(const api::NameValue& parameter) {
    const auto* known = described(parameter.name);
    if (known == nullptr) {
        return "leave it out";
    }
    // An earlier CRD accepted control characters, and a NUL byte stops Patroni at each start.
    if (std::ranges::any_of(parameter.value, [](unsigned char c) { return c < 0x20; })) {
        return "remove the control characters";
    }
    switch (known->kind) {
        case DatabaseParameter::Kind::Number:
            return numberRemedy(*known, parameter.value);
        case DatabaseParameter::Kind::Boolean:
            return isBoolean(parameter.value) ? "" : R"(write "on" or "off")";
        case DatabaseParameter::Kind::Compression:
            return isCompression(parameter.value) ? "" : R"(write "on", "off", pglz, lz4 or zstd)";
        case DatabaseParameter::Kind::TimeZone:
            return api::looksLikeTimeZone(parameter.value)
                       ? ""
                       : "write a time zone, such as UTC or Europe/Berlin";
        case DatabaseParameter::Kind::Word:
            return wordRemedy(*known, parameter.value);
        case DatabaseParameter::Kind::Text:
            break;
    }
    return "";
}

Cause invalidParameter(const api::NameValue& parameter, const std::string& remedy) {
    return {.reason = "InvalidParameter",
            .subject = parameter.name,
            .detail = "`database.parameters` has \"" + parameter.value + "\": " + remedy,
            .needsHelp = true};
}

std::optional<double> parameterAmount(const api::NameValue& parameter) {
    const auto* known = described(parameter.name);
    return known == nullptr ? std::nullopt : amountOf(*known, parameter.value);
}

}  // namespace plan
