// Builds the rows of the status web page that `open` serves. Each row shows the pods of one tier,
// or of one replicated set of servers.
#pragma once

#include "base/json.h"
#include "cli/load/load.h"
#include "cli/status/status_reader.h"

namespace cli::page {

// Returns the rows in the order that a request passes them. A row gets traffic from its `parent`.
base::Json rowsOf(const AppSnapshot& seen, const load::Load& load,
                  const std::vector<plan::Tier>& tiers = plan::tiers());

}  // namespace cli::page
