// `kubectl scalableapp logs NAME`: the logs of all pods of some tiers as one stream. With -f it also
// follows pods and containers that start later, as in a rollout.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/clock.h"
#include "cli/common/command.h"
#include "cli/common/lookup.h"
#include "cli/pods/log_filter.h"

namespace cli {

struct LogsFlags {
    std::string name;
    std::vector<std::string> tiers;  // empty: those that run the application's own programs
    std::string container;           // empty: all
    std::string request;             // only lines with this request ID; empty: all
    int tail = 100;                  // lines of each container; -1: all
    bool follow = false;
    bool previous = false;
    int64_t sinceSeconds = 0;  // 0: from the beginning
    LinePattern grep = {};
};

// For a command that polls. `printed` has the time of the last line of each container.
void printNewLogLines(const NamedApp& app, const std::string& selector,
                      std::map<std::string, base::WallTime>& printed);

// Returns the exit code.
int logsCommand(const Globals& globals, const LogsFlags& flags);

}  // namespace cli
