// Declares the subcommands of `kubectl scalableapp region`.
#pragma once

#include "cli/common/command_line.h"
#include "cli/regions/pair.h"

namespace cli::regions {

void addPeer(CLI::App& command, RegionFlags& flags);

void declareRegionVerbs(CLI::App& app, CommandLine& line);

}  // namespace cli::regions
