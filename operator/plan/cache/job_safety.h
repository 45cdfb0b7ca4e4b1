// Finds caches that were started by release 0.8 and can evict or lose a worker's jobs. Such caches
// are restarted as a safety fix (safety_fixes.cpp).
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Whether a StatefulSet's template is from an operator release that treated jobs as cached data.
bool predatesJobSafety(const base::Json& statefulSet);

// Whether a StatefulSet of the cache tier holds jobs, and a restart would make them safer.
bool endangersJobs(const api::ScalableApp& app, const base::Json& statefulSet);

}  // namespace plan
