// Declares every command of the plugin. `line` has to outlive `app`. README.md says how to add one.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareVerbs(CLI::App& app, CommandLine& line);

}  // namespace cli
