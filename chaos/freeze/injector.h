// The program in the ephemeral container of a Freeze. It needs no capability, only the user and
// the PID namespace of its target.
#pragma once

#include <string>

namespace chaos::freeze {

struct InjectorOptions {
    std::string part = "Server";
    std::string server = "any";
    std::string container;  // the target's ID
    std::string until;      // absolute, so that a late start does nothing
    int maxSeconds = 60;    // in case the node's clock is behind
    int percent = 100;
};

// Returns the exit code at the deadline, or after SIGTERM or SIGINT. Call it before any thread starts.
int runInjector(const InjectorOptions& options);

}  // namespace chaos::freeze
