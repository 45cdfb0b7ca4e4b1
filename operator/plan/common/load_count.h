// Workloads whose number of pods follows the load and not the spec: another number leaves the
// application as settled as it was.
//
//   plan::markLoadCount(deployment);                  // the intent; its count is a plan::Scale
//   if (!plan::hasLoadCount(*observed)) { ... the spec's count has to be there ... }
//
// Thread safety: pure functions.
#pragma once

#include "base/json.h"

namespace plan {

void markLoadCount(base::Json& workload);
bool hasLoadCount(const base::Json& workload);

}  // namespace plan
