// Converts a Deployment's pod template to fields of a ScalableApp, plus a template patch for the
// rest, so that the new pods match the old ones. Probe settings that were left at Kubernetes'
// defaults get the operator's defaults.
#pragma once

#include "base/json.h"
#include "cli/adopt/draft.h"
#include "cli/adopt/running.h"

namespace cli::adopt {

void putPods(const base::Json& podTemplate, const Entrance& entrance, Draft& draft);

}  // namespace cli::adopt
