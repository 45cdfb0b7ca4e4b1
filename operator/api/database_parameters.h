// The settings of PostgreSQL that a spec may have, and the values that each takes.
//
// It is an allow-list, because some of the other settings run programs or open the server to
// everybody. Thread safety: constants.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace api {

struct DatabaseParameter {
    enum class Kind : uint8_t { Number, Boolean, Compression, TimeZone };

    std::string name;
    Kind kind = Kind::Number;
    // The bounds of a number, in its unit.
    int64_t least = 0;
    int64_t most = 0;
    // What a number without a unit counts: "ms", "s", "kB", "8kB", "MB", or nothing.
    std::string unit = {};
};

// Sorted by name.
const std::vector<DatabaseParameter>& databaseParameters();

}  // namespace api
