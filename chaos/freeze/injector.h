// The injector, which runs in the ephemeral container of a Freeze and stops the target's processes.
// It needs no capabilities, only the user and the PID namespace of its target.
#pragma once

#include <string>

namespace chaos::freeze {

struct InjectorOptions {
    std::string part = "Server";
    std::string server = "any";
    std::string container;  // the ID of the target container
    std::string until;      // the deadline; absolute, so that a late start does nothing
    int maxSeconds = 60;    // a second limit, in case the node's clock is behind
    int percent = 100;
};

// Runs until the deadline, SIGTERM or SIGINT, and returns the exit code. Start no thread before it.
int runInjector(const InjectorOptions& options);

}  // namespace chaos::freeze
