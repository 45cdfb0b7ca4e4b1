// Finds caches that were started by operator version 0.8 and can evict or lose the jobs that
// workers queue in Redis. The operator restarts such caches with safe settings (safety_fixes.cpp).
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Whether the pod template is from an operator version that did not protect jobs queued in Redis.
bool predatesJobSafety(const base::Json& statefulSet);

// Whether this Redis StatefulSet may evict or lose queued jobs, and a restart would fix that.
bool endangersJobs(const api::ScalableApp& app, const base::Json& statefulSet);

}  // namespace plan
