// Percent-encoding as defined in RFC 3986.
#pragma once

#include <string>
#include <string_view>

namespace base {

// Encodes all but the unreserved characters as %XX. The result is safe in paths, queries and forms.
std::string percentEncode(std::string_view text);

// Decodes each %XX sequence, and leaves all other text unchanged.
std::string percentDecode(std::string_view text);

}  // namespace base
