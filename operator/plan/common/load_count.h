// Marks workloads whose replica count follows the load instead of the spec. A change of such a
// count does not make the application unsettled.
#pragma once

#include "base/json.h"

namespace plan {

void markLoadCount(base::Json& workload);
bool hasLoadCount(const base::Json& workload);

}  // namespace plan
