// The pods of a set: Redis, and where there are several members a sentinel and a proxy each.
//
//   auto pod = plan::cachePod(app, set, {"10.96.0.10", "10.96.0.11", "10.96.0.12"}, observed);
//
// The scripts beside this file reach them as annotations of the template. A set of one is told no
// addresses. Thread safety: pure function.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "plan/cache/sets.h"

namespace plan {

// Fails if `overrides.podTemplatePatch` does not apply.
base::Result<base::Json> cachePod(const api::ScalableApp& app, const CacheSet& set,
                                  const std::vector<std::string>& addresses,
                                  const Observed& observed);

// The values of the spec and the cluster that shape the pod (kept_template.h).
base::Json cachePodInputs(const api::ScalableApp& app, const CacheSet& set,
                          const std::vector<std::string>& addresses, const Observed& observed);

}  // namespace plan
