// Reads an entry of `status.web.releases`, which plan/release/outcome.h decides.
//
//   if (!api::releaseServedAt(entry, next).empty()) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "base/json_fwd.h"

namespace api {

inline constexpr const char* kReleasedOutcome = "Released";

// When the release was first rolled out completely; empty: never. `next`: the entry after it, or null.
std::string releaseServedAt(const base::Json& entry, const base::Json* next = nullptr);

// It has served, and nobody has rolled it back.
bool isGoodRelease(const base::Json& entry);

}  // namespace api
