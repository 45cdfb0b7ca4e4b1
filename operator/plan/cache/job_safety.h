// Finds the caches that 0.8 has started, and that can evict or forget a worker's jobs. They get a
// restart for a safety fix (safety_fixes.cpp). Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Whether the pod template of a StatefulSet is of a release that treated job lists as cached data.
bool predatesJobSafety(const base::Json& statefulSet);

// Whether a StatefulSet of the cache tier holds jobs, and a restart would make them safer.
bool endangersJobs(const api::ScalableApp& app, const base::Json& statefulSet);

}  // namespace plan
