// What the name of an image says about the program in it.
//
//   plan::imageTagOf("images.example/redis:7.4.12-alpine");   // {"redis", {7, 4, 12}, "7.4.12-alpine"}
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace plan {

// Empty: not known.
using Version = std::vector<int64_t>;

struct ImageTag {
    std::string program;  // the last part of the repository
    Version version;
    std::string text;
};

// The numbers with which the text begins: {3, 4, 7} for "3.4.7-1".
Version versionIn(std::string_view text);

// The first two numbers, as in "3.4". Empty if there are fewer.
std::string seriesText(const Version& version);

ImageTag imageTagOf(std::string_view image);

}  // namespace plan
