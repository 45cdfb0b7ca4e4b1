// `kubectl scalableapp logs NAME`: the logs of all pods of some tiers as one stream. With -f it also
// follows pods and containers that start later, as in a rollout.
#pragma once

#include <string>
#include <vector>

#include "cli/common/command.h"

namespace cli {

struct LogsFlags {
    std::string name;
    std::vector<std::string> tiers;  // empty: those that run the application's own programs
    std::string container;           // empty: all
    std::string request;             // only lines with this request ID; empty: all
    int tail = 100;                  // lines of each container; -1: all
    bool follow = false;
    bool previous = false;
};

// Returns the exit code.
int logsCommand(const Globals& globals, const LogsFlags& flags);

}  // namespace cli
