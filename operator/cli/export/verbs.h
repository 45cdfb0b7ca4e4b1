// Declares the `export` command.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareExport(CLI::App& app, CommandLine& line);

}  // namespace cli
