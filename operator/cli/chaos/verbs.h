// The words of `kubectl scalableapp chaos`.
//
//   cli::declareChaos(app, line);   // as every other verb: it sets line.action
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareChaos(CLI::App& app, CommandLine& line);

}  // namespace cli
