// Marks autoscalers whose `minReplicas` follows the load or the time. A change of only that minimum
// does not make the application unsettled.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/json.h"

namespace plan {

// Annotates the autoscaler. `follows` explains the minimum to users, as in "5 requests in flight
// per pod". `total` is the minimum of all zones together.
void markLoadMinimum(base::Json& autoscaler, const std::string& follows, int64_t total);

// Returns the `total` that markLoadMinimum() recorded, or nothing if the autoscaler is not marked.
std::optional<int64_t> loadMinimumOf(const base::Json& autoscaler);

bool differsOnlyByLoad(const base::Json& intent, const base::Json& observed);

}  // namespace plan
