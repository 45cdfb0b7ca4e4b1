// Finds the NetworkPolicies that undo the isolation of a copy. Policies add up, so any other policy that
// allows egress from one of the copy's programs is enough.
//
//   environment.openingPolicies = plan::policiesThatOpen(app, policiesOfTheNamespace);
//
// Thread safety: a pure function.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

// Returns their sorted names. `app` is the whole spec, with the programs that have not started yet.
std::vector<std::string> policiesThatOpen(const api::ScalableApp& app,
                                          const std::vector<base::Json>& policies);

}  // namespace plan
