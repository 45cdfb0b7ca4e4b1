// The verbs that reach into an application's pods: run, logs, psql, redis-cli, port-forward, queue.
#pragma once

#include "cli/verbs.h"

namespace cli::remote {

void declareRemoteVerbs(CLI::App& app, CommandLine& line);

}  // namespace cli::remote
