// `kubectl scalableapp check [--pre | NAME]`: checks requirements, and prints one line for each.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct CheckFlags {
    bool pre = false;  // check only the requirements for an installation or upgrade
    std::string name;  // the application whose production readiness to check; empty: the cluster
};

// Returns the exit code, which is 1 if a check has the verdict Bad. Warnings do not count.
int checkCommand(const Globals& globals, const CheckFlags& flags);

}  // namespace cli
