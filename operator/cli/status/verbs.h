// Declares the commands `status` and `tree`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareStatus(CLI::App& app, CommandLine& line);
void declareTree(CLI::App& app, CommandLine& line);

}  // namespace cli
