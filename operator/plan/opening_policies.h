// Finds the NetworkPolicies that undo the isolation of a copy. Policies add up, so any other policy
// that allows egress from one of the copy's programs is enough.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Returns the sorted names of those policies. `app` must have the whole spec, including the
// programs that have not started yet.
std::vector<std::string> policiesThatOpen(const api::ScalableApp& app,
                                          const std::vector<base::Json>& policies);

}  // namespace plan
