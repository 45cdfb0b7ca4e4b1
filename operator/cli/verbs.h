// Declares every command of the plugin (README.md says how to add one). `line` must outlive `app`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareVerbs(CLI::App& app, CommandLine& line);

}  // namespace cli
