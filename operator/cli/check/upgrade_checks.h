// What `check --pre` says about applications before the operator is upgraded to the plugin's release.
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "base/json_fwd.h"
#include "cli/check/checks.h"

namespace cli {

// Returns a check for each obstacle of each application, or one good check if there is none.
// `workloads`: the StatefulSets, Deployments and database pods of all applications.
std::vector<Check> upgradeChecks(const std::vector<base::Json>& apps,
                                 const std::vector<base::Json>& workloads);

}  // namespace cli
