#pragma once

#include <charconv>
#include <concepts>
#include <cstdint>
#include <optional>
#include <string_view>

namespace base {

// Returns the integer at the start of the text, such as 12 of "12MB". Returns nothing if the text
// starts with a blank or a plus, or if the number does not fit.
template <std::integral Number = int64_t>
std::optional<Number> leadingNumber(std::string_view text) {
    Number value = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), value);
    return read.ec == std::errc() ? std::optional(value) : std::nullopt;
}

// Like leadingNumber(), but returns nothing if other characters follow the number.
template <std::integral Number = int64_t>
std::optional<Number> wholeNumber(std::string_view text) {
    return text.find_first_not_of("0123456789", 1) == std::string_view::npos
               ? leadingNumber<Number>(text)
               : std::nullopt;
}

// Returns the value of a text such as "-1.5e3". Returns nothing for blanks, a leading plus, other
// bases, infinity, NaN, and a number that a double cannot hold. It stands in for std::from_chars,
// which Apple's C++ library lacks for floating-point types before macOS 26.
std::optional<double> decimalNumber(std::string_view text);

}  // namespace base
