// `kubectl scalableapp port-forward NAME database|cache|sessions|queue`: forwards a local port to
// the server that accepts writes, and switches to another pod after a failover.
#pragma once

#include <string>

#include "cli/common/target.h"

namespace cli {

struct ForwardFlags {
    std::string name;
    std::string server;
    int port = -1;  // the local port; -1 is the server's usual port, and 0 is any free port
    int timeoutSeconds = kDefaultWaitSeconds;
};

// Runs until it is interrupted. Returns the exit code.
int forwardCommand(const Globals& globals, const ForwardFlags& flags);

}  // namespace cli
