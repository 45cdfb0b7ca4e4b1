// YAML, and therefore kubectl, ends a line at a bare CR too. yaml-cpp does not.
//
//   YAML::Load(base::withoutBareCarriageReturns(text));
//
// Thread safety: pure function.
#pragma once

#include <string>

namespace base {

// Replaces each CR that no LF follows with LF, in UTF-8, UTF-16 or UTF-32 text.
std::string withoutBareCarriageReturns(std::string text);

}  // namespace base
