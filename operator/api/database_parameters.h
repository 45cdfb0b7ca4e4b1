// The PostgreSQL settings that a spec may have, and their valid values. This is an allow-list, because
// some other settings run programs or open the server to everybody.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace api {

struct DatabaseParameter {
    enum class Kind : uint8_t { Number, Boolean, Compression, TimeZone, Word, Text };

    std::string name;
    Kind kind = Kind::Number;
    // The bounds of a numeric setting, in `unit`.
    int64_t least = 0;
    int64_t most = 0;
    // The unit of a number that is written without one: "ms", "s", "B", "kB", "8kB", "MB" or empty.
    std::string unit = {};
    std::vector<std::string> words = {};  // the allowed values if `kind` is Word
};

// Whether `value` has only the characters of a zone name ("America/Port-au-Prince") or of a POSIX time
// zone ("<+03>-3"). Only a server knows whether the zone exists.
bool looksLikeTimeZone(const std::string& value);

// Returns the allowed settings, sorted by name.
const std::vector<DatabaseParameter>& databaseParameters();

}  // namespace api
