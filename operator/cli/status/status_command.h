// `kubectl scalableapp status NAME [-w]`: shows an application's health and the cause of a problem.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct StatusFlags {
    std::string name;
    bool watch = false;
};

// Returns the exit code. With `watch`, it returns only when the API server refuses a request.
int statusCommand(const Globals& globals, const StatusFlags& flags);

}  // namespace cli
