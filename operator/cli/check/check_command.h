// `kubectl scalableapp check [--pre | NAME]`: one line for each thing that has to be as it is needed.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct CheckFlags {
    bool pre = false;  // before an installation: only what it needs
    std::string name;  // of an application to check for production; empty: the cluster
};

// Answers the exit code: 1 when something is bad, warnings aside.
int checkCommand(const Globals& globals, const CheckFlags& flags);

}  // namespace cli
