// `kubectl scalableapp run NAME -- COMMAND`: a command in a pod of its own, with the image, the
// environment and the bindings of the application. The pod is deleted afterwards.
#pragma once

#include <string>

#include "cli/common/kubectl.h"

namespace cli {

struct RunFlags {
    std::string name;
    Words words;
    int timeoutSeconds = 86400;
    int startTimeoutSeconds = 300;
    bool direct = false;
    bool candidate = false;
    Words env = {};
};

// Returns the command's exit code.
int runCommand(const Globals& globals, const RunFlags& flags);

}  // namespace cli
