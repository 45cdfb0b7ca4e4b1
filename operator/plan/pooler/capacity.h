// The memory that a pooler (PgBouncer) needs for its client connections.
#pragma once

#include <cstdint>

#include "api/pooler.h"
#include "base/json.h"

namespace plan {

int64_t poolerNeedsMiB(const api::Pooler& pooler);

// Returns the pooler's resources. The default memory limit is at least poolerNeedsMiB().
base::Json poolerResources(const api::Pooler& pooler);

}  // namespace plan
