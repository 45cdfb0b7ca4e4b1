// Options that verbs of several subjects have.
//
//   addOutput(*command, line.globals);
#pragma once

#include <string>
#include <vector>

#include "cli/common/command_line.h"

namespace CLI {
class Option;
}

namespace cli {

// Writes what the user asks for into globals.output; refuses every other word. `globals` has to
// outlive `command`.
void addOutput(CLI::App& command, Globals& globals);

// The words after `--`, for a program that the verb runs.
void addWords(CLI::App& command, const CommandLine& line, std::vector<std::string>& words,
              const char* about);

CLI::Option* addSeconds(CLI::App& command, const char* flag, int& seconds, const char* about);

void addServerTimeout(CLI::App& command, int& seconds);

}  // namespace cli
