// Declares `adopt`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareAdopt(CLI::App& app, CommandLine& line);

}  // namespace cli
