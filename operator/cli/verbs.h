// Declares every verb of the plugin. README.md says how to add one.
//
//   CLI::App app(...);
//   cli::CommandLine line;
//   cli::declareVerbs(app, line);
//   app.parse(argc, argv);
//   return line.action();
//
// Thread safety: from one thread. `line` has to outlive `app`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareVerbs(CLI::App& app, CommandLine& line);

}  // namespace cli
