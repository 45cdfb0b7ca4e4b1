// Normalizes line ends for yaml-cpp. Unlike kubectl and the YAML standard, yaml-cpp does not end a
// line at a bare CR.
#pragma once

#include <string>

namespace base {

// Replaces each CR that no LF follows with LF, in UTF-8, UTF-16 or UTF-32 text.
std::string withoutBareCarriageReturns(std::string text);

}  // namespace base
