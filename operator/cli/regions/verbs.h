// The verbs below `region`.
#pragma once

#include "cli/verbs.h"

namespace cli::regions {

void declareRegionVerbs(CLI::App& app, CommandLine& line);

}  // namespace cli::regions
