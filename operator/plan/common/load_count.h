// Marks workloads whose replica count follows the load instead of the spec. When such a count
// changes, the status does not report a change in progress.
#pragma once

#include "base/json.h"

namespace plan {

void markLoadCount(base::Json& workload);
bool hasLoadCount(const base::Json& workload);

}  // namespace plan
