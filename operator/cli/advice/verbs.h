// Declares the `advise` command.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareAdvise(CLI::App& app, CommandLine& line);

}  // namespace cli
