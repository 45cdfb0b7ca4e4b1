// Declares the commands `init`, `deploy`, `env` and `secret`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declareInit(CLI::App& app, CommandLine& line);
void declareDeploy(CLI::App& app, CommandLine& line);
void declareEnv(CLI::App& app, CommandLine& line);
void declareSecret(CLI::App& app, CommandLine& line);

}  // namespace cli
