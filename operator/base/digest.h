// A short digest of a text that is the same in every build, unlike std::hash. Not for security.
//
//   base::shortDigest("shop")   // eight hexadecimal digits
#pragma once

#include <string>
#include <string_view>

namespace base {

std::string shortDigest(std::string_view text);

}  // namespace base
