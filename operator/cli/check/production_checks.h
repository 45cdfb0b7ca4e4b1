// The checklist of `check APP`: the items of docs/production.md that the spec and status show.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "cli/check/checks.h"

namespace cli {

// Returns the checks. The verdict Bad is for an application that is not Ready or whose backups
// fail.
std::vector<Check> productionChecks(const api::ScalableApp& app);

}  // namespace cli
