// Percent-encoding of RFC 3986. Thread safety: pure functions.
#pragma once

#include <string>
#include <string_view>

namespace base {

// Everything but the unreserved characters as %XX: safe in a path segment, a query and a form.
std::string percentEncode(std::string_view text);

// Anything that is not %XX stays as it is.
std::string percentDecode(std::string_view text);

}  // namespace base
