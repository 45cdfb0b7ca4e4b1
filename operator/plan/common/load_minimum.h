// Autoscalers whose `minReplicas` follows the load or the time. A change of that minimum alone
// leaves the application as settled as it was.
//
//   plan::markLoadMinimum(autoscaler, "5 requests in flight per pod", 8);
//   if (plan::differs(intent, seen) && !plan::differsOnlyByLoad(intent, seen)) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/json.h"

namespace plan {

// `follows` is for people. `total` is the minimum of all zones together.
void markLoadMinimum(base::Json& autoscaler, const std::string& follows, int64_t total);

// That total. Empty: the object is not marked.
std::optional<int64_t> loadMinimumOf(const base::Json& autoscaler);

bool differsOnlyByLoad(const base::Json& intent, const base::Json& observed);

}  // namespace plan
