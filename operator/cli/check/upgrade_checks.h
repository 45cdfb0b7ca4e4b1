// The checks of `check --pre` that find obstacles to upgrading the operator to the plugin's
// release.
#pragma once

#include <vector>

#include "base/json_fwd.h"
#include "cli/check/checks.h"

namespace cli {

// Returns a check for each obstacle of each application, or one good check if there is none.
// `workloads` are the StatefulSets, Deployments and database pods of all applications.
std::vector<Check> upgradeChecks(const std::vector<base::Json>& apps,
                                 const std::vector<base::Json>& workloads);

}  // namespace cli
