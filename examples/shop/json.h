// Encodes text as JSON strings. Control characters are dropped.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace shop {

std::string jsonText(std::string_view text);
// Returns a JSON array of strings, such as ["a","b"].
std::string jsonText(const std::vector<std::string>& texts);

}  // namespace shop
