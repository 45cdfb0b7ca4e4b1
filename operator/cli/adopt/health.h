// Converts a pod's probes and shutdown settings to `health` and `drainSeconds` of a ScalableApp.
// The Deployment's probes are kept, with every timing that was set explicitly. `pod` and `ours` are
// templates without default values, with the application's container first and with numeric ports.
#pragma once

#include "base/json.h"
#include "cli/adopt/draft.h"

namespace cli::adopt {

void putHealth(const base::Json& pod, Draft& draft);
// Adjusts `pod` so that its probes and shutdown differ from the operator's template `ours` only in
// the values that were set explicitly.
void settleHealth(const base::Json& ours, base::Json& pod, Draft& draft);

}  // namespace cli::adopt
