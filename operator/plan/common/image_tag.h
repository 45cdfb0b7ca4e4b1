// Reads the program and its version from the name of an image.
//
//   plan::imageTagOf("redis:7.4.12-alpine");   // {"redis", {7, 4, 12}, "7.4.12-alpine"}
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace plan {

// The numbers of a version. The list is empty if the version is unknown.
using Version = std::vector<int64_t>;

struct ImageTag {
    std::string program;  // the last part of the repository, such as "redis"
    Version version;
    std::string text;
};

// Returns the numbers at the start of the text, such as {3, 4, 7} for "3.4.7-1".
Version versionIn(std::string_view text);

// Returns the first two numbers, as in "3.4", or an empty string if the version has fewer.
std::string seriesText(const Version& version);

ImageTag imageTagOf(std::string_view image);

}  // namespace plan
