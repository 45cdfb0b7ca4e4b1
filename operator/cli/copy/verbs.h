// Declares `copy`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareCopy(CLI::App& app, CommandLine& line);

}  // namespace cli
