// Command-line options that several commands share.
#pragma once

#include <string>
#include <vector>

#include "cli/common/command_line.h"

namespace CLI {
class Option;
}

namespace cli {

// Adds the output format option, which sets `globals.output`. `globals` must outlive `command`.
void addOutput(CLI::App& command, Globals& globals);

// Collects the arguments after `--` into `words`, for a program that the command runs.
void addWords(CLI::App& command, const CommandLine& line, std::vector<std::string>& words,
              const char* about);

CLI::Option* addSeconds(CLI::App& command, const char* flag, int& seconds, const char* about);

void addServerTimeout(CLI::App& command, int& seconds);

}  // namespace cli
