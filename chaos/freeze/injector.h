// The injector suspends a container's processes for the fault Freeze. It runs in an ephemeral
// container with the same user and PID namespace as that container, and needs no capabilities.
#pragma once

#include <string>

namespace chaos::freeze {

struct InjectorOptions {
    std::string part = "Server";
    std::string server = "any";
    std::string container;  // the ID of the target container
    std::string until;      // an absolute deadline; an injector started after it does nothing
    int maxSeconds = 60;    // an additional limit, in case the node's clock is behind
    int percent = 100;
};

// Runs until the deadline, SIGTERM or SIGINT, and returns the exit code. Call it before starting
// any thread, which could otherwise receive those signals.
int runInjector(const InjectorOptions& options);

}  // namespace chaos::freeze
