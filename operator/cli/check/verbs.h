// Declares the `check` command.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareCheck(CLI::App& app, CommandLine& line);

}  // namespace cli
