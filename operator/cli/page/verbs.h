// Declares the `open` command.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareOpen(CLI::App& app, CommandLine& line);

}  // namespace cli
