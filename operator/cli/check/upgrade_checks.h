// The checks of `check --pre` for obstacles to upgrading the operator to the plugin's version.
#pragma once

#include <vector>

#include "base/json_fwd.h"
#include "cli/check/checks.h"

namespace cli {

// Returns a Check for each obstacle to upgrading the operator, or one passing Check if there is
// none. `workloads` are the StatefulSets, Deployments and database pods of all `apps`.
std::vector<Check> upgradeChecks(const std::vector<base::Json>& apps,
                                 const std::vector<base::Json>& workloads);

}  // namespace cli
