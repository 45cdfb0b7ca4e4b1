// The checklist of `check APP`: the items of docs/production.md that can be judged from the spec
// and status.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "cli/check/checks.h"

namespace cli {

// Returns the checks. Only an unready application or failing backups get the verdict Bad.
std::vector<Check> productionChecks(const api::ScalableApp& app);

}  // namespace cli
