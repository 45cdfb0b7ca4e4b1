// The pod template of a Redis set. With several members, each pod also has a Sentinel and a proxy.
// The scripts in this folder reach the pods as annotations of the template.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "plan/cache/sets.h"

namespace plan {

// Returns the pod template. `addresses` has the members' fixed addresses, and is empty for a single
// member. Fails if `overrides.podTemplatePatch` does not apply.
base::Result<base::Json> cachePod(const api::ScalableApp& app, const CacheSet& set,
                                  const std::vector<std::string>& addresses,
                                  const Observed& observed);

// Returns the values of the spec and the cluster that affect the pod template (kept_template.h).
base::Json cachePodInputs(const api::ScalableApp& app, const CacheSet& set,
                          const std::vector<std::string>& addresses, const Observed& observed);

}  // namespace plan
