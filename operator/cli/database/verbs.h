// Declares the plugin's commands `switchover`, `backup`, `shards`, `sql`, `restore` and `import`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareSwitchover(CLI::App& app, CommandLine& line);
void declareBackup(CLI::App& app, CommandLine& line);
void declareShards(CLI::App& app, CommandLine& line);
void declareRestore(CLI::App& app, CommandLine& line);
void declareImport(CLI::App& app, CommandLine& line);

}  // namespace cli
