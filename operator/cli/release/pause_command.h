// `kubectl scalableapp pause|resume NAME`: stops or resumes the operator's changes to NAME.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct PauseFlags {
    std::string name;
};

// Both commands return the exit code. Repeating either command is not an error.
int pauseCommand(const Globals& globals, const PauseFlags& flags);
int resumeCommand(const Globals& globals, const PauseFlags& flags);

}  // namespace cli
