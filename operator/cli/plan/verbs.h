#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declarePlan(CLI::App& app, CommandLine& line);

}  // namespace cli
