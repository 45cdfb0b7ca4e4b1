// Finds the NetworkPolicies that undo the network isolation of a copy of an application. Policies
// are additive, so any one that allows egress from a pod of the copy breaks the isolation.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Returns the sorted names of the policies that allow egress from the copied application `app`.
// `app` must have the whole spec, including the workloads that have not started yet.
std::vector<std::string> policiesThatOpen(const api::ScalableApp& app,
                                          const std::vector<base::Json>& policies);

}  // namespace plan
