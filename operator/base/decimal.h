// Reads decimal numbers. Apple's library has no std::from_chars for floating-point types before
// macOS 26, so the plugin uses this function.
#pragma once

#include <optional>
#include <string_view>

namespace base {

// Returns the value of a text such as "-1.5e3". Returns nothing for blanks, a leading plus, other
// bases, infinity, NaN, and a number that a double cannot hold.
std::optional<double> decimalNumber(std::string_view text);

}  // namespace base
