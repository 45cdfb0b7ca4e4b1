// Builds the JSON document that the live page polls, with everything that the page shows.
#pragma once

#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "cli/load/load.h"
#include "cli/status/status_reader.h"

namespace cli::page {

struct Activity {
    std::vector<base::Json> events = {};  // the ScalableApp's events
    std::vector<base::Json> chaosRuns = {};
};

base::Json stateOf(const AppSnapshot& seen, const load::Load& load, const Activity& activity,
                   base::WallTime now);

}  // namespace cli::page
