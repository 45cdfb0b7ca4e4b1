// The memory that a pooler's clients need.
#pragma once

#include <cstdint>

#include "api/pooler.h"
#include "base/json.h"

namespace plan {

// Returns the memory that one pooler pod needs for `maxClientConnections` clients.
int64_t poolerNeedsMiB(const api::Pooler& pooler);

// Returns the pooler's resources. The default memory limit is at least poolerNeedsMiB().
base::Json poolerResources(const api::Pooler& pooler);

}  // namespace plan
