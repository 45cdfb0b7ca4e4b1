// Declares `psql`, `redis-cli`, `port-forward` and `rotate`.
#pragma once

#include "cli/common/command_line.h"

namespace cli {

void declarePsql(CLI::App& app, CommandLine& line);
void declareRedisCli(CLI::App& app, CommandLine& line);
void declareForward(CLI::App& app, CommandLine& line);
void declareRotate(CLI::App& app, CommandLine& line);

}  // namespace cli
