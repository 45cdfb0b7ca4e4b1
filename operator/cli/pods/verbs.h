// Declares the `run` and `logs` commands.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareRun(CLI::App& app, CommandLine& line);
void declareLogs(CLI::App& app, CommandLine& line);

}  // namespace cli
