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
    std::vector<std::string> tiers;  // defaults to the tiers that run the user's own code
    std::string container;           // empty selects all containers
    std::string request;             // if set, only lines with this request ID are shown
    int tail = 100;                  // the number of lines for each container; -1 shows all
    bool follow = false;
    bool previous = false;
    int64_t sinceSeconds = 0;  // the maximum age of a line; 0 means no limit
    LinePattern grep = {};
};

// Prints the log lines that are new since the last call. `printed` keeps the time of each
// container's last printed line between calls.
void printNewLogLines(const NamedApp& app, const std::string& selector,
                      std::map<std::string, base::WallTime>& printed);

int logsCommand(const Globals& globals, const LogsFlags& flags);

}  // namespace cli
