// Converts an adopted Deployment's probes and shutdown settings to the spec's `health` and
// `drainSeconds`, and keeps its explicit timings. In the pod templates passed in, the application's
// container must be first, ports must be numbers, and Kubernetes' default values must be removed.
#pragma once

#include "base/json.h"
#include "cli/adopt/draft.h"

namespace cli::adopt {

void putHealth(const base::Json& pod, Draft& draft);
// Edits the adopted template `pod` to use the probe and shutdown settings of `ours`, the operator's
// own template, except where the Deployment set a value explicitly.
void settleHealth(const base::Json& ours, base::Json& pod, Draft& draft);

}  // namespace cli::adopt
