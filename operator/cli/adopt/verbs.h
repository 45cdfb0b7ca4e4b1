// Declares the `adopt` command.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareAdopt(CLI::App& app, CommandLine& line);

}  // namespace cli
