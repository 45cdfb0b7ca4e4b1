// The memory that a pooler's clients need.
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>

#include "api/pooler.h"
#include "base/json.h"

namespace plan {

// For one pod with `maxClientConnections` clients.
int64_t poolerNeedsMiB(const api::Pooler& pooler);

// Unless the spec has a memory limit, it is at least poolerNeedsMiB().
base::Json poolerResources(const api::Pooler& pooler);

}  // namespace plan
