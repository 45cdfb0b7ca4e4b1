// `check APP`: the items of docs/production.md that follow from an application's spec and status.
//
//   std::cout << cli::text(cli::productionChecks(app));
//
// Thread safety: a pure function.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "cli/check/checks.h"

namespace cli {

// Only an application that is not Ready, or whose backups fail, gets the verdict Bad.
std::vector<Check> productionChecks(const api::ScalableApp& app);

}  // namespace cli
