// The request path as the live page draws it: one row for each tier or replicated set, with its
// pods.
#pragma once

#include "base/json.h"
#include "cli/load/load.h"
#include "cli/status/status_reader.h"

namespace cli::page {

// Returns the rows in the order of a request. A row's `parent` is the row that sends it traffic.
base::Json rowsOf(const AppSnapshot& seen, const load::Load& load,
                  const std::vector<plan::Tier>& tiers = plan::tiers());

}  // namespace cli::page
