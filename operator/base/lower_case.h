// Converts the ASCII letters A to Z to lower case, and leaves all other bytes unchanged.
#pragma once

#include <string>

namespace base {

std::string lowerCase(std::string text);

}  // namespace base
