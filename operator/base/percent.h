// Percent-encoding of RFC 3986. Thread safety: a pure function.
#pragma once

#include <string>
#include <string_view>

namespace base {

// Everything but the unreserved characters as %XX: safe in a path segment, a query and a form.
std::string percentEncode(std::string_view text);

}  // namespace base
