// Marks autoscalers whose `minReplicas` the operator adjusts to the load or the time. When only
// that minimum changes, the application's status does not report a change in progress.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/json.h"

namespace plan {

// Marks the autoscaler with annotations. `follows` tells users what the minimum is based on, such
// as "5 requests in flight per pod". `total` is the sum of the minimums of all zones.
void markLoadMinimum(base::Json& autoscaler, const std::string& follows, int64_t total);

// Returns the `total` that markLoadMinimum() recorded, or nothing if the autoscaler is not marked.
std::optional<int64_t> loadMinimumOf(const base::Json& autoscaler);

bool differsOnlyByLoad(const base::Json& intent, const base::Json& observed);

}  // namespace plan
