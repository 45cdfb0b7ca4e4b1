// Declares and parses the plugin's command line. `line` has to outlive `app`.
//
//   cli::declareProgram(app, line);
//   if (const auto error = cli::parseArguments(app, line)) { return cli::complain(*error); }
//   return line.action();
#pragma once

#include <optional>
#include <string>

#include "cli/common/command_line.h"

namespace cli {

void declareProgram(CLI::App& app, CommandLine& line);

// Parses `line.arguments`, and returns the usage error if there is one. For --help and --version,
// it throws CLI::Success.
std::optional<std::string> parseArguments(CLI::App& app, const CommandLine& line);

}  // namespace cli
