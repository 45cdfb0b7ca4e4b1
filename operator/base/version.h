// The version reported by --version, the User-Agent header and the metrics.
#pragma once

#include <string>

namespace base {

// Returns a version such as "0.1.0".
std::string version();

}  // namespace base
