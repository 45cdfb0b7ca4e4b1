// Declares the plugin's commands `zone` and `purge`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareZone(CLI::App& app, CommandLine& line);
void declarePurge(CLI::App& app, CommandLine& line);

}  // namespace cli
