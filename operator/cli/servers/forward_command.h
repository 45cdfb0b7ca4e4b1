// `kubectl scalableapp port-forward NAME database|cache|sessions|queue`: a local port that leads to
// the server that takes writes, and follows it to another pod.
#pragma once

#include <string>

#include "cli/common/target.h"

namespace cli {

struct ForwardFlags {
    std::string name;
    std::string server;
    int port = -1;  // -1: the server's usual one; 0: any free one
    int timeoutSeconds = kDefaultWaitSeconds;
};

// Runs until it is interrupted. Returns the exit code.
int forwardCommand(const Globals& globals, const ForwardFlags& flags);

}  // namespace cli
