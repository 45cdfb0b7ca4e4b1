// The verbs below `region`.
#pragma once

#include "cli/common/command_line.h"

namespace cli::regions {

void declareRegionVerbs(CLI::App& app, CommandLine& line);

}  // namespace cli::regions
