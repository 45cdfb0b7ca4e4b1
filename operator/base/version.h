// The version reported by --version, the User-Agent header and the metrics.
#pragma once

#include <string>

namespace base {

std::string version();

}  // namespace base
