// Declares `pause`, `resume`, `restart` and `rollback`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declarePause(CLI::App& app, CommandLine& line);
void declareReleases(CLI::App& app, CommandLine& line);

}  // namespace cli
