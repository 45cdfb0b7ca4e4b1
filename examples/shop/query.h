// Reads parameters from a query string or a form body, such as "a=1&b=two+words".
//
//   auto ms = shop::number(request.query, {.name = "ms", .fallback = 100, .most = 10000});
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "shop/routes.h"

namespace shop {

struct Number {
    std::string_view name;
    int fallback = 0;  // the value to use if the parameter is missing
    int most = 0;
};

// Returns the parameter's value, or nullopt if it is not a number from 0 to `wanted.most`.
std::optional<int> number(std::string_view query, const Number& wanted);
// Returns a 400 response that states the valid range of the parameter.
Response refusal(std::string_view query, const Number& wanted);

// Returns the decoded parameter: empty if it is missing, or nullopt if it has an invalid escape.
std::optional<std::string> text(std::string_view query, std::string_view name);

}  // namespace shop
