// Builds the JSON document that the web page of `kubectl scalableapp open` polls and shows.
#pragma once

#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "cli/load/load.h"
#include "cli/status/status_reader.h"

namespace cli::page {

struct Activity {
    std::vector<base::Json> events = {};
    std::vector<base::Json> chaosRuns = {};
};

base::Json stateOf(const AppSnapshot& seen, const load::Load& load, const Activity& activity,
                   base::WallTime now);

}  // namespace cli::page
