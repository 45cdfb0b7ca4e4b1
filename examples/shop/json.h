// Text in JSON.
//
//   std::string body = "{\"zone\":" + shop::jsonText(zone) + "}";
//
// Control characters are left out. Thread safety: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace shop {

std::string jsonText(std::string_view text);
// ["a","b"]
std::string jsonText(const std::vector<std::string>& texts);

}  // namespace shop
