// Declares the `chaos` command and its subcommands.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareChaos(CLI::App& app, CommandLine& line);

}  // namespace cli
