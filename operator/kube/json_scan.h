// Splits JSON text into its top-level parts without building a tree. It is used to cut lists and
// watch events into the texts of their objects. The scanner tracks only strings and nesting, so
// each part is validated later, when it is parsed.
#pragma once

#include <functional>
#include <string_view>

namespace kube {

// Calls `onField` with each raw key (without quotes) and raw value of the outermost object. Returns
// false if the text is not a complete object, or if `onField` returns false.
bool scanObject(std::string_view text,
                const std::function<bool(std::string_view key, std::string_view value)>& onField);

// Like scanObject, but for the elements of the outermost array.
bool scanArray(std::string_view text, const std::function<bool(std::string_view value)>& onElement);

}  // namespace kube
