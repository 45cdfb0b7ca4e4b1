// Declares `pause`, `resume`, `restart`, `release` and `maintenance`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declarePause(CLI::App& app, CommandLine& line);
void declareMaintenance(CLI::App& app, CommandLine& line);
void declareReleases(CLI::App& app, CommandLine& line);

}  // namespace cli
