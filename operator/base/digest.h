// A digest of eight hexadecimal digits. Unlike std::hash, it is the same in every build. It is not
// cryptographically secure.
#pragma once

#include <string>
#include <string_view>

namespace base {

std::string shortDigest(std::string_view text);

}  // namespace base
