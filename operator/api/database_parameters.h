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
    enum class Kind : uint8_t { Number, Boolean, Compression, TimeZone, Word, Text };

    std::string name;
    Kind kind = Kind::Number;
    // The bounds of a number, in its unit.
    int64_t least = 0;
    int64_t most = 0;
    // What a number without a unit counts: "ms", "s", "B", "kB", "8kB", "MB", or nothing.
    std::string unit = {};
    std::vector<std::string> words = {};  // the values of a Word
};

// Whether it has only the characters of a zone name ("America/Port-au-Prince") or of a POSIX time
// zone ("<+03>-3"). Only a server knows whether the zone exists.
bool looksLikeTimeZone(const std::string& value);

// Sorted by name.
const std::vector<DatabaseParameter>& databaseParameters();

}  // namespace api
